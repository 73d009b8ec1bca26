# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
name: "ratings-hubs-$(Date:yyyyMMdd)$(Rev:.r)"
trigger:
  batch: true
  branches:
    include:
      - main
pr: none
lockBehavior: sequential
parameters:
  - name: mode
    displayName: "What the run does. redeploy rebuilds a lost site; scale, upgrade and rotate modes change one cluster"
    type: string
    default: deploy
    values:
      - deploy
      - first-deploy
      - redeploy
      - scale
      - upgrade
      - upgrade-os-image
      - rotate-certs
  - name: site
    displayName: "The site to run for, or all"
    type: string
    default: all
    values:
      - all
      - orlando
      - seattle
      - azure-central
  - name: without
    displayName: "A site that is down: its agents and its cluster are skipped"
    type: string
    default: none
    values:
      - none
      - orlando
      - seattle
      - azure-central
variables:
  - group: ratings-hubs
stages:
  - stage: check
    displayName: Check the design and the rendered files
    jobs:
      - deployment: check
        displayName: Check the design and the rendered files
        pool:
          vmImage: ubuntu-latest
        environment: ratings-hubs
        timeoutInMinutes: 15
        strategy:
          runOnce:
            deploy:
              steps:
                - checkout: self
                - download: none
                - template: _templates/check.yml
  - "${{ if in(parameters.mode, 'deploy', 'first-deploy') }}":
      - stage: azure
        displayName: Public Azure
        jobs:
          - deployment: azure
            displayName: Public Azure
            pool:
              vmImage: ubuntu-latest
            environment: ratings-hubs
            timeoutInMinutes: 60
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/azure.yml
                      parameters:
                        script: rendered/pipelines/azure.sh
                        env:
                          AZURE_LOCATION: "$(AZURE_LOCATION)"
                          PULL_OBJECT_ID_SEATTLE: "$(PULL_OBJECT_ID_SEATTLE)"
                          PULL_OBJECT_ID_ORLANDO: "$(PULL_OBJECT_ID_ORLANDO)"
  - "${{ if and(in(parameters.mode, 'deploy', 'first-deploy', 'redeploy'), or(eq(parameters.site, 'orlando'), and(ne(parameters.without, 'orlando'), eq(parameters.site, 'all')))) }}":
      - stage: infrastructure_orlando
        displayName: "orlando: network and VPN gateway"
        jobs:
          - deployment: infrastructure_orlando
            displayName: "orlando: network and VPN gateway"
            pool:
              name: orlando-hub
            environment: ratings-hubs-orlando
            timeoutInMinutes: 120
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/orlando/infrastructure.sh
                        secretNames: "orlando--hub--client-id,orlando--hub--tenant-id,orlando--hub--subscription-id,orlando--hub--client-secret"
                        env:
                          AZURE_CLIENT_ID: "$(orlando--hub--client-id)"
                          AZURE_TENANT_ID: "$(orlando--hub--tenant-id)"
                          AZURE_SUBSCRIPTION_ID: "$(orlando--hub--subscription-id)"
                          AZURE_CLIENT_SECRET: "$(orlando--hub--client-secret)"
  - "${{ if and(in(parameters.mode, 'deploy', 'first-deploy', 'redeploy'), or(eq(parameters.site, 'seattle'), and(ne(parameters.without, 'seattle'), eq(parameters.site, 'all')))) }}":
      - stage: infrastructure_seattle
        displayName: "seattle: network and VPN gateway"
        jobs:
          - deployment: infrastructure_seattle
            displayName: "seattle: network and VPN gateway"
            pool:
              name: seattle-hub
            environment: ratings-hubs-seattle
            timeoutInMinutes: 120
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/seattle/infrastructure.sh
                        secretNames: "seattle--hub--client-id,seattle--hub--tenant-id,seattle--hub--subscription-id,seattle--hub--client-secret"
                        env:
                          AZURE_CLIENT_ID: "$(seattle--hub--client-id)"
                          AZURE_TENANT_ID: "$(seattle--hub--tenant-id)"
                          AZURE_SUBSCRIPTION_ID: "$(seattle--hub--subscription-id)"
                          AZURE_CLIENT_SECRET: "$(seattle--hub--client-secret)"
  - "${{ if and(in(parameters.mode, 'deploy', 'first-deploy', 'redeploy'), or(eq(parameters.site, 'orlando'), and(ne(parameters.without, 'orlando'), or(eq(parameters.site, 'all'), and(eq(parameters.mode, 'redeploy'), in(parameters.site, 'seattle', 'azure-central')))))) }}":
      - stage: connections_orlando
        displayName: "orlando: tunnels to seattle, azure-central"
        jobs:
          - deployment: connections_orlando
            displayName: "orlando: tunnels to seattle, azure-central"
            pool:
              name: orlando-hub
            environment: ratings-hubs-orlando
            timeoutInMinutes: 60
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/orlando/connections.sh
                        secretNames: "orlando--hub--client-id,orlando--hub--tenant-id,orlando--hub--subscription-id,orlando--hub--client-secret,seattle--gateway--address,azure-central--gateway--address"
                        env:
                          AZURE_CLIENT_ID: "$(orlando--hub--client-id)"
                          AZURE_TENANT_ID: "$(orlando--hub--tenant-id)"
                          AZURE_SUBSCRIPTION_ID: "$(orlando--hub--subscription-id)"
                          AZURE_CLIENT_SECRET: "$(orlando--hub--client-secret)"
                          GATEWAY_ADDRESS_SEATTLE: "$(seattle--gateway--address)"
                          GATEWAY_ADDRESS_AZURE_CENTRAL: "$(azure-central--gateway--address)"
  - "${{ if and(in(parameters.mode, 'deploy', 'first-deploy', 'redeploy'), or(eq(parameters.site, 'seattle'), and(ne(parameters.without, 'seattle'), or(eq(parameters.site, 'all'), and(eq(parameters.mode, 'redeploy'), in(parameters.site, 'orlando', 'azure-central')))))) }}":
      - stage: connections_seattle
        displayName: "seattle: tunnels to orlando, azure-central"
        jobs:
          - deployment: connections_seattle
            displayName: "seattle: tunnels to orlando, azure-central"
            pool:
              name: seattle-hub
            environment: ratings-hubs-seattle
            timeoutInMinutes: 60
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/seattle/connections.sh
                        secretNames: "seattle--hub--client-id,seattle--hub--tenant-id,seattle--hub--subscription-id,seattle--hub--client-secret,orlando--gateway--address,azure-central--gateway--address"
                        env:
                          AZURE_CLIENT_ID: "$(seattle--hub--client-id)"
                          AZURE_TENANT_ID: "$(seattle--hub--tenant-id)"
                          AZURE_SUBSCRIPTION_ID: "$(seattle--hub--subscription-id)"
                          AZURE_CLIENT_SECRET: "$(seattle--hub--client-secret)"
                          GATEWAY_ADDRESS_ORLANDO: "$(orlando--gateway--address)"
                          GATEWAY_ADDRESS_AZURE_CENTRAL: "$(azure-central--gateway--address)"
  - "${{ if or(eq(parameters.site, 'azure-central'), and(ne(parameters.without, 'azure-central'), eq(parameters.site, 'all'))) }}":
      - stage: platform_azure_central
        displayName: "azure-central: platform and permissions"
        jobs:
          - deployment: platform_azure_central
            displayName: "azure-central: platform and permissions"
            pool:
              "${{ if or(eq(parameters.site, 'seattle'), and(notIn(parameters.site, 'seattle', 'orlando'), ne(parameters.without, 'seattle'))) }}":
                name: seattle-hub
              "${{ if or(eq(parameters.site, 'orlando'), and(notIn(parameters.site, 'orlando', 'seattle'), eq(parameters.without, 'seattle'))) }}":
                name: orlando-hub
            environment: ratings-hubs-azure-central
            timeoutInMinutes: 90
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/azure-central/platform.sh
                        secretNames: azure-central--admin--kubeconfig
                        env:
                          ADMIN_KUBECONFIG: "$(azure-central--admin--kubeconfig)"
  - "${{ if or(eq(parameters.site, 'azure-central'), and(ne(parameters.without, 'azure-central'), eq(parameters.site, 'all'))) }}":
      - stage: application_azure_central
        displayName: "azure-central: application and health check"
        jobs:
          - deployment: application_azure_central
            displayName: "azure-central: application and health check"
            pool:
              "${{ if or(eq(parameters.site, 'seattle'), and(notIn(parameters.site, 'seattle', 'orlando'), ne(parameters.without, 'seattle'))) }}":
                name: seattle-hub
              "${{ if or(eq(parameters.site, 'orlando'), and(notIn(parameters.site, 'orlando', 'seattle'), eq(parameters.without, 'seattle'))) }}":
                name: orlando-hub
            environment: ratings-hubs-azure-central
            timeoutInMinutes: 60
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/azure-central/application.sh
                        arguments: "${{ parameters.mode }}"
                        secretNames: azure-central--deployer--kubeconfig
                        env:
                          DEPLOYER_KUBECONFIG: "$(azure-central--deployer--kubeconfig)"
                          HOLDFAST_PACKAGE: "$(HOLDFAST_PACKAGE)"
  - "${{ if and(eq(parameters.site, 'all'), eq(parameters.mode, 'deploy'), ne(parameters.without, 'orlando')) }}":
      - stage: approve_cluster_orlando
        displayName: "Deploy to orlando?"
        jobs:
          - job: approve
            displayName: Wait for approval
            pool: server
            timeoutInMinutes: 4320
            steps:
              - task: ManualValidation@1
                timeoutInMinutes: 2880
                inputs:
                  notifyUsers: ratings-operators@contoso.com
                  instructions: The sites before orlando were updated and are healthy. Check them before you continue.
                  onTimeout: reject
  - "${{ if and(in(parameters.mode, 'deploy', 'first-deploy', 'redeploy'), or(eq(parameters.site, 'orlando'), and(ne(parameters.without, 'orlando'), eq(parameters.site, 'all')))) }}":
      - stage: cluster_orlando
        displayName: "orlando: cluster"
        jobs:
          - deployment: cluster_orlando
            displayName: "orlando: cluster"
            pool:
              name: orlando-hub
            environment: ratings-hubs-orlando
            timeoutInMinutes: 180
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/cluster.yml
                      parameters:
                        site: orlando
                        script: rendered/pipelines/orlando/cluster.sh
                        arguments: "${{ parameters.mode }}"
                        secretNames: "orlando--hub--client-id,orlando--hub--tenant-id,orlando--hub--subscription-id,orlando--hub--client-secret,orlando--engine-state--age-identity,orlando--ssh--private-key"
                        env:
                          HOLDFAST_STATE_COPY: "$(Pipeline.Workspace)/state"
                          AZURE_CLIENT_ID: "$(orlando--hub--client-id)"
                          AZURE_TENANT_ID: "$(orlando--hub--tenant-id)"
                          AZURE_SUBSCRIPTION_ID: "$(orlando--hub--subscription-id)"
                          AZURE_CLIENT_SECRET: "$(orlando--hub--client-secret)"
                          HOLDFAST_AGE_KEY: "$(orlando--engine-state--age-identity)"
                          HOLDFAST_SSH_PRIVATE_KEY: "$(orlando--ssh--private-key)"
  - "${{ if and(in(parameters.mode, 'scale', 'upgrade', 'upgrade-os-image', 'rotate-certs'), eq(parameters.site, 'orlando')) }}":
      - stage: nodes_orlando
        displayName: "orlando: scale, upgrade or rotate"
        jobs:
          - deployment: nodes_orlando
            displayName: "orlando: scale, upgrade or rotate"
            pool:
              name: orlando-hub
            environment: ratings-hubs-orlando
            timeoutInMinutes: 150
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/cluster.yml
                      parameters:
                        site: orlando
                        script: rendered/pipelines/orlando/cluster.sh
                        arguments: "${{ parameters.mode }}"
                        secretNames: "orlando--hub--client-id,orlando--hub--tenant-id,orlando--hub--subscription-id,orlando--hub--client-secret,orlando--engine-state--age-identity,orlando--ssh--private-key"
                        env:
                          HOLDFAST_STATE_COPY: "$(Pipeline.Workspace)/state"
                          AZURE_CLIENT_ID: "$(orlando--hub--client-id)"
                          AZURE_TENANT_ID: "$(orlando--hub--tenant-id)"
                          AZURE_SUBSCRIPTION_ID: "$(orlando--hub--subscription-id)"
                          AZURE_CLIENT_SECRET: "$(orlando--hub--client-secret)"
                          HOLDFAST_AGE_KEY: "$(orlando--engine-state--age-identity)"
                          HOLDFAST_SSH_PRIVATE_KEY: "$(orlando--ssh--private-key)"
  - "${{ if or(eq(parameters.site, 'orlando'), and(ne(parameters.without, 'orlando'), eq(parameters.site, 'all'))) }}":
      - stage: platform_orlando
        displayName: "orlando: platform and permissions"
        jobs:
          - deployment: platform_orlando
            displayName: "orlando: platform and permissions"
            pool:
              name: orlando-hub
            environment: ratings-hubs-orlando
            timeoutInMinutes: 90
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/orlando/platform.sh
                        secretNames: orlando--admin--kubeconfig
                        env:
                          ADMIN_KUBECONFIG: "$(orlando--admin--kubeconfig)"
                          HOLDFAST_PACKAGE: "$(HOLDFAST_PACKAGE)"
                          AZURE_DNS_SUBSCRIPTION_ID: "$(AZURE_DNS_SUBSCRIPTION_ID)"
                          AZURE_DNS_RESOURCE_GROUP: "$(AZURE_DNS_RESOURCE_GROUP)"
                          AZURE_DNS_TENANT_ID: "$(AZURE_DNS_TENANT_ID)"
                          AZURE_DNS_CLIENT_ID: "$(AZURE_DNS_CLIENT_ID)"
  - "${{ if or(eq(parameters.site, 'orlando'), and(ne(parameters.without, 'orlando'), eq(parameters.site, 'all'))) }}":
      - stage: databases_orlando
        displayName: "orlando: databases with operators"
        jobs:
          - deployment: databases_orlando
            displayName: "orlando: databases with operators"
            pool:
              name: orlando-hub
            environment: ratings-hubs-orlando
            timeoutInMinutes: 90
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/orlando/databases.sh
                        arguments: "${{ parameters.mode }}"
                        secretNames: orlando--admin--kubeconfig
                        env:
                          ADMIN_KUBECONFIG: "$(orlando--admin--kubeconfig)"
                          HOLDFAST_OPERATED_STORES: "$(HOLDFAST_OPERATED_STORES)"
  - "${{ if or(eq(parameters.site, 'orlando'), and(ne(parameters.without, 'orlando'), eq(parameters.site, 'all'))) }}":
      - stage: application_orlando
        displayName: "orlando: application and health check"
        jobs:
          - deployment: application_orlando
            displayName: "orlando: application and health check"
            pool:
              name: orlando-hub
            environment: ratings-hubs-orlando
            timeoutInMinutes: 60
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/orlando/application.sh
                        arguments: "${{ parameters.mode }}"
                        secretNames: orlando--deployer--kubeconfig
                        env:
                          DEPLOYER_KUBECONFIG: "$(orlando--deployer--kubeconfig)"
                          HOLDFAST_PACKAGE: "$(HOLDFAST_PACKAGE)"
                          HOLDFAST_OPERATED_STORES: "$(HOLDFAST_OPERATED_STORES)"
  - "${{ if and(eq(parameters.site, 'all'), eq(parameters.mode, 'deploy'), ne(parameters.without, 'seattle')) }}":
      - stage: approve_cluster_seattle
        displayName: "Deploy to seattle?"
        jobs:
          - job: approve
            displayName: Wait for approval
            pool: server
            timeoutInMinutes: 4320
            steps:
              - task: ManualValidation@1
                timeoutInMinutes: 2880
                inputs:
                  notifyUsers: ratings-operators@contoso.com
                  instructions: The sites before seattle were updated and are healthy. Check them before you continue.
                  onTimeout: reject
  - "${{ if and(in(parameters.mode, 'deploy', 'first-deploy', 'redeploy'), or(eq(parameters.site, 'seattle'), and(ne(parameters.without, 'seattle'), eq(parameters.site, 'all')))) }}":
      - stage: cluster_seattle
        displayName: "seattle: cluster"
        jobs:
          - deployment: cluster_seattle
            displayName: "seattle: cluster"
            pool:
              name: seattle-hub
            environment: ratings-hubs-seattle
            timeoutInMinutes: 180
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/cluster.yml
                      parameters:
                        site: seattle
                        script: rendered/pipelines/seattle/cluster.sh
                        arguments: "${{ parameters.mode }}"
                        secretNames: "seattle--hub--client-id,seattle--hub--tenant-id,seattle--hub--subscription-id,seattle--hub--client-secret,seattle--engine-state--age-identity,seattle--ssh--private-key"
                        env:
                          HOLDFAST_STATE_COPY: "$(Pipeline.Workspace)/state"
                          AZURE_CLIENT_ID: "$(seattle--hub--client-id)"
                          AZURE_TENANT_ID: "$(seattle--hub--tenant-id)"
                          AZURE_SUBSCRIPTION_ID: "$(seattle--hub--subscription-id)"
                          AZURE_CLIENT_SECRET: "$(seattle--hub--client-secret)"
                          HOLDFAST_AGE_KEY: "$(seattle--engine-state--age-identity)"
                          HOLDFAST_SSH_PRIVATE_KEY: "$(seattle--ssh--private-key)"
  - "${{ if and(in(parameters.mode, 'scale', 'upgrade', 'upgrade-os-image', 'rotate-certs'), eq(parameters.site, 'seattle')) }}":
      - stage: nodes_seattle
        displayName: "seattle: scale, upgrade or rotate"
        jobs:
          - deployment: nodes_seattle
            displayName: "seattle: scale, upgrade or rotate"
            pool:
              name: seattle-hub
            environment: ratings-hubs-seattle
            timeoutInMinutes: 150
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/cluster.yml
                      parameters:
                        site: seattle
                        script: rendered/pipelines/seattle/cluster.sh
                        arguments: "${{ parameters.mode }}"
                        secretNames: "seattle--hub--client-id,seattle--hub--tenant-id,seattle--hub--subscription-id,seattle--hub--client-secret,seattle--engine-state--age-identity,seattle--ssh--private-key"
                        env:
                          HOLDFAST_STATE_COPY: "$(Pipeline.Workspace)/state"
                          AZURE_CLIENT_ID: "$(seattle--hub--client-id)"
                          AZURE_TENANT_ID: "$(seattle--hub--tenant-id)"
                          AZURE_SUBSCRIPTION_ID: "$(seattle--hub--subscription-id)"
                          AZURE_CLIENT_SECRET: "$(seattle--hub--client-secret)"
                          HOLDFAST_AGE_KEY: "$(seattle--engine-state--age-identity)"
                          HOLDFAST_SSH_PRIVATE_KEY: "$(seattle--ssh--private-key)"
  - "${{ if or(eq(parameters.site, 'seattle'), and(ne(parameters.without, 'seattle'), eq(parameters.site, 'all'))) }}":
      - stage: platform_seattle
        displayName: "seattle: platform and permissions"
        jobs:
          - deployment: platform_seattle
            displayName: "seattle: platform and permissions"
            pool:
              name: seattle-hub
            environment: ratings-hubs-seattle
            timeoutInMinutes: 90
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/seattle/platform.sh
                        secretNames: seattle--admin--kubeconfig
                        env:
                          ADMIN_KUBECONFIG: "$(seattle--admin--kubeconfig)"
                          HOLDFAST_PACKAGE: "$(HOLDFAST_PACKAGE)"
                          AZURE_DNS_SUBSCRIPTION_ID: "$(AZURE_DNS_SUBSCRIPTION_ID)"
                          AZURE_DNS_RESOURCE_GROUP: "$(AZURE_DNS_RESOURCE_GROUP)"
                          AZURE_DNS_TENANT_ID: "$(AZURE_DNS_TENANT_ID)"
                          AZURE_DNS_CLIENT_ID: "$(AZURE_DNS_CLIENT_ID)"
  - "${{ if or(eq(parameters.site, 'seattle'), and(ne(parameters.without, 'seattle'), eq(parameters.site, 'all'))) }}":
      - stage: databases_seattle
        displayName: "seattle: databases with operators"
        jobs:
          - deployment: databases_seattle
            displayName: "seattle: databases with operators"
            pool:
              name: seattle-hub
            environment: ratings-hubs-seattle
            timeoutInMinutes: 90
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/seattle/databases.sh
                        arguments: "${{ parameters.mode }}"
                        secretNames: seattle--admin--kubeconfig
                        env:
                          ADMIN_KUBECONFIG: "$(seattle--admin--kubeconfig)"
                          HOLDFAST_OPERATED_STORES: "$(HOLDFAST_OPERATED_STORES)"
  - "${{ if or(eq(parameters.site, 'seattle'), and(ne(parameters.without, 'seattle'), eq(parameters.site, 'all'))) }}":
      - stage: application_seattle
        displayName: "seattle: application and health check"
        jobs:
          - deployment: application_seattle
            displayName: "seattle: application and health check"
            pool:
              name: seattle-hub
            environment: ratings-hubs-seattle
            timeoutInMinutes: 60
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/seattle/application.sh
                        arguments: "${{ parameters.mode }}"
                        secretNames: seattle--deployer--kubeconfig
                        env:
                          DEPLOYER_KUBECONFIG: "$(seattle--deployer--kubeconfig)"
                          HOLDFAST_PACKAGE: "$(HOLDFAST_PACKAGE)"
                          HOLDFAST_OPERATED_STORES: "$(HOLDFAST_OPERATED_STORES)"
  - "${{ if and(in(parameters.mode, 'first-deploy'), or(eq(parameters.site, 'orlando'), and(ne(parameters.without, 'orlando'), eq(parameters.site, 'all')))) }}":
      - stage: databases_ready_orlando
        displayName: "orlando: databases are ready"
        jobs:
          - deployment: databases_ready_orlando
            displayName: "orlando: databases are ready"
            pool:
              name: orlando-hub
            environment: ratings-hubs-orlando
            timeoutInMinutes: 90
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/orlando/databases.sh
                        arguments: ready
                        secretNames: orlando--admin--kubeconfig
                        env:
                          ADMIN_KUBECONFIG: "$(orlando--admin--kubeconfig)"
                          HOLDFAST_OPERATED_STORES: "$(HOLDFAST_OPERATED_STORES)"
  - "${{ if and(in(parameters.mode, 'first-deploy'), or(eq(parameters.site, 'seattle'), and(ne(parameters.without, 'seattle'), eq(parameters.site, 'all')))) }}":
      - stage: databases_ready_seattle
        displayName: "seattle: databases are ready"
        jobs:
          - deployment: databases_ready_seattle
            displayName: "seattle: databases are ready"
            pool:
              name: seattle-hub
            environment: ratings-hubs-seattle
            timeoutInMinutes: 90
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/seattle/databases.sh
                        arguments: ready
                        secretNames: seattle--admin--kubeconfig
                        env:
                          ADMIN_KUBECONFIG: "$(seattle--admin--kubeconfig)"
                          HOLDFAST_OPERATED_STORES: "$(HOLDFAST_OPERATED_STORES)"
  - "${{ if and(in(parameters.mode, 'deploy', 'first-deploy', 'redeploy'), or(eq(parameters.site, 'azure-central'), and(ne(parameters.without, 'azure-central'), or(eq(parameters.site, 'all'), and(eq(parameters.mode, 'redeploy'), in(parameters.site, 'orlando', 'seattle')))))) }}":
      - stage: verify_azure_central
        displayName: "azure-central: final check"
        jobs:
          - deployment: verify_azure_central
            displayName: "azure-central: final check"
            pool:
              "${{ if or(eq(parameters.site, 'seattle'), and(notIn(parameters.site, 'seattle', 'orlando'), ne(parameters.without, 'seattle'))) }}":
                name: seattle-hub
              "${{ if or(eq(parameters.site, 'orlando'), and(notIn(parameters.site, 'orlando', 'seattle'), eq(parameters.without, 'seattle'))) }}":
                name: orlando-hub
            environment: ratings-hubs-azure-central
            timeoutInMinutes: 30
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/azure-central/verify.sh
                        secretNames: azure-central--deployer--kubeconfig
                        env:
                          DEPLOYER_KUBECONFIG: "$(azure-central--deployer--kubeconfig)"
                          HOLDFAST_PACKAGE: "$(HOLDFAST_PACKAGE)"
  - "${{ if and(in(parameters.mode, 'deploy', 'first-deploy', 'redeploy'), or(eq(parameters.site, 'orlando'), and(ne(parameters.without, 'orlando'), or(eq(parameters.site, 'all'), and(eq(parameters.mode, 'redeploy'), in(parameters.site, 'azure-central', 'seattle')))))) }}":
      - stage: verify_orlando
        displayName: "orlando: final check"
        jobs:
          - deployment: verify_orlando
            displayName: "orlando: final check"
            pool:
              name: orlando-hub
            environment: ratings-hubs-orlando
            timeoutInMinutes: 30
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/orlando/verify.sh
                        secretNames: orlando--deployer--kubeconfig
                        env:
                          DEPLOYER_KUBECONFIG: "$(orlando--deployer--kubeconfig)"
                          HOLDFAST_PACKAGE: "$(HOLDFAST_PACKAGE)"
                          HOLDFAST_OPERATED_STORES: "$(HOLDFAST_OPERATED_STORES)"
  - "${{ if and(in(parameters.mode, 'deploy', 'first-deploy', 'redeploy'), or(eq(parameters.site, 'seattle'), and(ne(parameters.without, 'seattle'), or(eq(parameters.site, 'all'), and(eq(parameters.mode, 'redeploy'), in(parameters.site, 'azure-central', 'orlando')))))) }}":
      - stage: verify_seattle
        displayName: "seattle: final check"
        jobs:
          - deployment: verify_seattle
            displayName: "seattle: final check"
            pool:
              name: seattle-hub
            environment: ratings-hubs-seattle
            timeoutInMinutes: 30
            strategy:
              runOnce:
                deploy:
                  steps:
                    - checkout: self
                    - download: none
                    - template: _templates/run.yml
                      parameters:
                        script: rendered/pipelines/seattle/verify.sh
                        secretNames: seattle--deployer--kubeconfig
                        env:
                          DEPLOYER_KUBECONFIG: "$(seattle--deployer--kubeconfig)"
                          HOLDFAST_PACKAGE: "$(HOLDFAST_PACKAGE)"
                          HOLDFAST_OPERATED_STORES: "$(HOLDFAST_OPERATED_STORES)"
