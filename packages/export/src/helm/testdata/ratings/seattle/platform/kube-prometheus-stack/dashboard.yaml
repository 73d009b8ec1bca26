apiVersion: v1
kind: ConfigMap
metadata:
  name: holdfast-dashboard
  namespace: monitoring
  labels:
    grafana_dashboard: "1"
data:
  holdfast.json: |
    {
      "uid": "holdfast-ratings",
      "title": "holdfast: ratings",
      "tags": [
        "holdfast"
      ],
      "schemaVersion": 39,
      "editable": false,
      "refresh": "10s",
      "time": {
        "from": "now-1h",
        "to": "now"
      },
      "templating": {
        "list": [
          {
            "name": "source",
            "type": "datasource",
            "query": "prometheus",
            "label": "Site"
          }
        ]
      },
      "panels": [
        {
          "id": 1,
          "title": "Healthy sites, as seen from here",
          "type": "stat",
          "datasource": {
            "type": "prometheus",
            "uid": "${source}"
          },
          "gridPos": {
            "x": 0,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "none",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (site) (holdfast_site_verdict{verdict=\"up\"})",
              "legendFormat": "{{site}}"
            }
          ]
        },
        {
          "id": 2,
          "title": "Failed probes per second",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${source}"
          },
          "gridPos": {
            "x": 12,
            "y": 0,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (site) (rate(holdfast_probes_total{result=\"failed\"}[1m]))",
              "legendFormat": "{{site}}"
            }
          ]
        },
        {
          "id": 3,
          "title": "Probe duration",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${source}"
          },
          "gridPos": {
            "x": 0,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "s",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (site) (rate(holdfast_probe_seconds_sum[1m])) / sum by (site) (rate(holdfast_probes_total[1m]))",
              "legendFormat": "{{site}}"
            }
          ]
        },
        {
          "id": 4,
          "title": "DNS answers per second",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${source}"
          },
          "gridPos": {
            "x": 12,
            "y": 8,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "ops",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (rcode) (rate(holdfast_dns_answers_total[1m]))",
              "legendFormat": "{{rcode}}"
            }
          ]
        },
        {
          "id": 5,
          "title": "Role of this site's database",
          "type": "stat",
          "datasource": {
            "type": "prometheus",
            "uid": "${source}"
          },
          "gridPos": {
            "x": 0,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "none",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (store, role) (holdfast_store_role)",
              "legendFormat": "{{store}}: {{role}}"
            }
          ]
        },
        {
          "id": 6,
          "title": "Durability of acknowledged commits",
          "type": "stat",
          "datasource": {
            "type": "prometheus",
            "uid": "${source}"
          },
          "gridPos": {
            "x": 12,
            "y": 16,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "none",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (store, durability) (holdfast_store_durability)",
              "legendFormat": "{{store}}: {{durability}}"
            }
          ]
        },
        {
          "id": 7,
          "title": "Replication lag of standbys",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${source}"
          },
          "gridPos": {
            "x": 0,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "bytes",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "max by (store, standby) (holdfast_store_lag_bytes)",
              "legendFormat": "{{store}} at {{standby}}"
            }
          ]
        },
        {
          "id": 8,
          "title": "Application CPU usage, relative to requests",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${source}"
          },
          "gridPos": {
            "x": 12,
            "y": 24,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "percentunit",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (container) (rate(container_cpu_usage_seconds_total{namespace=\"ratings\",container!=\"\"}[5m])) / sum by (container) (kube_pod_container_resource_requests{namespace=\"ratings\",resource=\"cpu\"})",
              "legendFormat": "{{container}}"
            }
          ]
        },
        {
          "id": 9,
          "title": "Application memory usage",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${source}"
          },
          "gridPos": {
            "x": 0,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "bytes",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "sum by (container) (container_memory_working_set_bytes{namespace=\"ratings\",container!=\"\"})",
              "legendFormat": "{{container}}"
            }
          ]
        },
        {
          "id": 10,
          "title": "Pods",
          "type": "timeseries",
          "datasource": {
            "type": "prometheus",
            "uid": "${source}"
          },
          "gridPos": {
            "x": 12,
            "y": 32,
            "w": 12,
            "h": 8
          },
          "fieldConfig": {
            "defaults": {
              "unit": "none",
              "min": 0
            },
            "overrides": []
          },
          "targets": [
            {
              "refId": "A",
              "expr": "kube_deployment_status_replicas_available{namespace=\"ratings\"}",
              "legendFormat": "{{deployment}}"
            }
          ]
        }
      ]
    }
