# Creates the fleet file's groups in Active Directory, adds their memberships, and prints their IDs.
# Run it on a machine with the ActiveDirectory module, as a user who can create groups. You can run it again: it keeps existing
# groups and members, and never removes any. -WhatIf shows the changes without making them.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
#Requires -Modules ActiveDirectory
[CmdletBinding(SupportsShouldProcess)]
param(
    # Distinguished name of the organisational unit for the groups. Default: the domain's default.
    [string] $Path
)
Set-StrictMode -Version Latest
$ErrorActionPreference = 'Stop'

$groups = @(
    @{ Name = 'K8s Cluster Contributor'; SamAccountName = 'K8s Cluster Contributor'; Description = 'Builds and repairs every cluster'; Includes = @() }
    @{ Name = 'Fort West K8s Cluster Contributor'; SamAccountName = 'Fort West K8s Cluster Contributor'; Description = 'Builds and repairs the cluster in Fort West'; Includes = @('K8s Cluster Contributor') }
    @{ Name = 'Fort East K8s Cluster Contributor'; SamAccountName = 'Fort East K8s Cluster Contributor'; Description = 'Builds and repairs the cluster in Fort East'; Includes = @('K8s Cluster Contributor') }
    @{ Name = 'Ratings Operators'; SamAccountName = 'Ratings Operators'; Description = 'Runs the application'; Includes = @() }
)

function Find-Group([string] $Name) {
    # Escape quotes in the filter by doubling them.
    $found = @(Get-ADGroup -Filter "Name -eq '$($Name.Replace("'", "''"))'" -Properties Description)
    if ($found.Count -gt 1) { throw "The directory has more than one group named $Name." }
    if ($found.Count -eq 1) { return $found[0] }
}

foreach ($group in $groups) {
    if (-not (Find-Group $group.Name)) {
        $settings = @{
            Name           = $group.Name
            SamAccountName = $group.SamAccountName
            Description    = $group.Description
            GroupCategory  = 'Security'
            # A global group can be a member of another global group in the same domain.
            GroupScope     = 'Global'
        }
        if ($Path) { $settings.Path = $Path }
        New-ADGroup @settings
    }
}

foreach ($group in $groups) {
    $parent = Find-Group $group.Name
    if (-not $parent) { continue } # The group is only missing with -WhatIf.
    $members = @(Get-ADGroupMember -Identity $parent | ForEach-Object { $_.ObjectGUID })
    foreach ($name in $group.Includes) {
        $member = Find-Group $name
        if ($member -and $members -notcontains $member.ObjectGUID) {
            Add-ADGroupMember -Identity $parent -Members $member
        }
    }
}

# AD FS identifies groups by their security identifier (SID), so role assignments on such a Hub may need it as the object ID.
foreach ($group in $groups) {
    Find-Group $group.Name | Select-Object Name, ObjectGUID, SID
}
