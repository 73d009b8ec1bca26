# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
parameters:
  - name: script
    type: string
  - name: arguments
    type: string
    default: ""
  - name: env
    type: object
    default: {}
  - name: secretNames
    type: string
steps:
  - task: AzureKeyVault@2
    displayName: Read secrets
    inputs:
      azureSubscription: ratings-hubs-azure
      KeyVaultName: ratings-global-kv
      SecretsFilter: "${{ parameters.secretNames }}"
      RunAsPreJob: false
  - task: AzureCLI@2
    displayName: "${{ parameters.script }}"
    inputs:
      azureSubscription: ratings-hubs-azure
      scriptType: bash
      scriptLocation: scriptPath
      scriptPath: "${{ parameters.script }}"
      arguments: "${{ parameters.arguments }}"
    env: "${{ parameters.env }}"
