# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
parameters:
  - name: site
    type: string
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
  - task: DownloadBuildArtifacts@1
    displayName: Restore the encrypted output of AKS Engine
    continueOnError: true
    inputs:
      buildType: specific
      project: "$(System.TeamProjectId)"
      pipeline: "$(System.DefinitionId)"
      buildVersionToDownload: latestFromBranch
      branchName: "$(Build.SourceBranch)"
      allowPartiallySucceededBuilds: true
      tags: "aks-engine-state-${{ parameters.site }}"
      downloadType: single
      artifactName: "aks-engine-state-${{ parameters.site }}"
      downloadPath: "$(Pipeline.Workspace)/download"
  - bash: "mkdir -p \"$(Pipeline.Workspace)/state\" && cp -a \"$(Pipeline.Workspace)/download/aks-engine-state-${{ parameters.site }}/.\" \"$(Pipeline.Workspace)/state/\" || true"
    displayName: Prepare the output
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
  - task: PublishBuildArtifacts@1
    displayName: Store the encrypted output of AKS Engine
    condition: "always()"
    inputs:
      PathtoPublish: "$(Pipeline.Workspace)/state"
      ArtifactName: "aks-engine-state-${{ parameters.site }}"
  - bash: "echo \"##vso[build.addbuildtag]aks-engine-state-${{ parameters.site }}\""
    displayName: Tag the run
