# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
steps:
  - bash: rendered/pipelines/alone.sh
    displayName: Check that no older run is active
    env:
      SYSTEM_ACCESSTOKEN: "$(System.AccessToken)"
  - bash: rendered/pipelines/check.sh
    displayName: holdfast check
    env:
      RESULTS: "$(Build.ArtifactStagingDirectory)/check"
      HOLDFAST_PACKAGE: "$(HOLDFAST_PACKAGE)"
  - task: PublishTestResults@2
    displayName: Publish findings as test results
    condition: "succeededOrFailed()"
    inputs:
      testResultsFormat: JUnit
      testResultsFiles: "$(Build.ArtifactStagingDirectory)/check/check.xml"
  - task: PublishBuildArtifacts@1
    displayName: Publish findings as SARIF
    condition: "succeededOrFailed()"
    inputs:
      PathtoPublish: "$(Build.ArtifactStagingDirectory)/check"
      ArtifactName: CodeAnalysisLogs
