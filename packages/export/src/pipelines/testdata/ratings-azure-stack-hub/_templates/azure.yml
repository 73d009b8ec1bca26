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
steps:
  - task: AzureCLI@2
    displayName: "${{ parameters.script }}"
    inputs:
      azureSubscription: ratings-hubs-azure
      scriptType: bash
      scriptLocation: scriptPath
      scriptPath: "${{ parameters.script }}"
      arguments: "${{ parameters.arguments }}"
    env: "${{ parameters.env }}"
