# Sends controller metrics and Kubernetes events to Azure Monitor, without personal data.
# Chart opentelemetry-collector 0.147.1 from https://open-telemetry.github.io/opentelemetry-helm-charts
image:
  repository: ratingscontoso.azurecr.io/open-telemetry/opentelemetry-collector-releases/opentelemetry-collector-contrib
  tag: "0.147.0"
command:
  name: otelcol-contrib
extraEnvs:
  - name: CONNECTION_STRING
    valueFrom:
      secretKeyRef:
        name: azure-monitor
        key: connection-string
resources:
  requests:
    cpu: 100m
    memory: 128Mi
  limits:
    memory: 512Mi
ports:
  otlp:
    enabled: false
  otlp-http:
    enabled: false
  jaeger-compact:
    enabled: false
  jaeger-thrift:
    enabled: false
  jaeger-grpc:
    enabled: false
  zipkin:
    enabled: false
service:
  enabled: false
mode: deployment
replicaCount: 1
presets:
  clusterMetrics:
    enabled: true
  kubernetesEvents:
    enabled: true
config:
  processors:
    filter/unreadable:
      error_mode: propagate
      logs:
        log_record:
          - "not IsString(body)"
    transform/scrub:
      error_mode: propagate
      log_statements:
        - context: log
          statements:
            - "set(body, String(body)) where not IsString(body)"
            - "replace_pattern(body, \"(?is)(\\\\\\\\*[\\\"']raterIp\\\\\\\\*[\\\"']\\\\s*:\\\\s*)[\\\\[{].*\", \"$${1}\\\"[removed]\\\"\")"
            - "replace_pattern(body, \"(?is)(\\\\\\\\*[\\\"']raterIp\\\\\\\\*[\\\"']\\\\s*:\\\\s*)\\\\\\\\+\\\"[^\\\"]*\\\"\", \"$${1}\\\"[removed]\\\"\")"
            - "replace_pattern(body, \"(?is)(\\\\\\\\*[\\\"']raterIp\\\\\\\\*[\\\"']\\\\s*:\\\\s*)\\\"(?:[^\\\"\\\\\\\\]|\\\\\\\\.)*\\\"\", \"$${1}\\\"[removed]\\\"\")"
            - "replace_pattern(body, \"(?is)(\\\\\\\\*[\\\"']raterIp\\\\\\\\*[\\\"']\\\\s*:\\\\s*)[^\\\\s,}\\\\]\\\"']+\", \"$${1}\\\"[removed]\\\"\")"
            - "replace_pattern(body, \"(?i)(\\\\braterIp\\\\s*[=:]\\\\s*)(?:\\\"(?:[^\\\"\\\\\\\\]|\\\\\\\\.)*\\\"|'[^']*'|[^\\\\s&,;\\\"']+)\", \"$${1}[removed]\")"
            - "replace_pattern(body, \"(?is)(\\\\\\\\*[\\\"']userIp\\\\\\\\*[\\\"']\\\\s*:\\\\s*)[\\\\[{].*\", \"$${1}\\\"[removed]\\\"\")"
            - "replace_pattern(body, \"(?is)(\\\\\\\\*[\\\"']userIp\\\\\\\\*[\\\"']\\\\s*:\\\\s*)\\\\\\\\+\\\"[^\\\"]*\\\"\", \"$${1}\\\"[removed]\\\"\")"
            - "replace_pattern(body, \"(?is)(\\\\\\\\*[\\\"']userIp\\\\\\\\*[\\\"']\\\\s*:\\\\s*)\\\"(?:[^\\\"\\\\\\\\]|\\\\\\\\.)*\\\"\", \"$${1}\\\"[removed]\\\"\")"
            - "replace_pattern(body, \"(?is)(\\\\\\\\*[\\\"']userIp\\\\\\\\*[\\\"']\\\\s*:\\\\s*)[^\\\\s,}\\\\]\\\"']+\", \"$${1}\\\"[removed]\\\"\")"
            - "replace_pattern(body, \"(?i)(\\\\buserIp\\\\s*[=:]\\\\s*)(?:\\\"(?:[^\\\"\\\\\\\\]|\\\\\\\\.)*\\\"|'[^']*'|[^\\\\s&,;\\\"']+)\", \"$${1}[removed]\")"
            - "replace_pattern(body, \"\\\\b(?:[0-9]{1,3}\\\\.){3}[0-9]{1,3}\\\\b\", \"[removed]\")"
            - "replace_pattern(body, \"(?i)\\\\b[0-9a-f]{1,4}(?::[0-9a-f]{0,4}){3,7}\\\\b\", \"[removed]\")"
            - "delete_key(attributes, \"raterIp\")"
            - "delete_key(attributes, \"userIp\")"
        - context: resource
          statements:
            - "delete_key(attributes, \"raterIp\")"
            - "delete_key(attributes, \"userIp\")"
      metric_statements:
        - context: datapoint
          statements:
            - "delete_key(attributes, \"raterIp\")"
            - "delete_key(attributes, \"userIp\")"
    resource/site:
      attributes:
        - key: holdfast.fleet
          value: ratings-hubs
          action: upsert
        - key: holdfast.site
          value: seattle
          action: upsert
  exporters:
    azuremonitor:
      connection_string: "${env:CONNECTION_STRING}"
  service:
    pipelines:
      logs:
        receivers: []
        processors:
          - memory_limiter
          - transform/scrub
          - filter/unreadable
          - resource/site
          - batch
        exporters:
          - azuremonitor
      metrics:
        receivers:
          - prometheus
        processors:
          - memory_limiter
          - transform/scrub
          - resource/site
          - batch
        exporters:
          - azuremonitor
      traces: null
  receivers:
    jaeger: null
    zipkin: null
    otlp: null
    prometheus:
      config:
        scrape_configs:
          - job_name: holdfast-controller
            scrape_interval: "30s"
            static_configs:
              - targets:
                  - holdfast-controller.holdfast-system.svc:8081
