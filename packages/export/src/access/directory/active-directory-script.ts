import type { Group } from "@holdfast/fleet";

/** Renders the script that creates the groups in Active Directory. AD FS includes them in its tokens. */
export function activeDirectoryScript(groups: readonly Group[]): string {
  return `# Creates the fleet file's groups in Active Directory, adds their memberships, and prints their IDs.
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
${groups.map(groupLine).join("\n")}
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
`;
}

function groupLine({ name, purpose, includes }: Group): string {
  const nested = includes.length === 0 ? "@()" : `@(${includes.map(quote).join(", ")})`;
  return `    @{ Name = ${quote(name)}; SamAccountName = ${quote(accountName(name))}; Description = ${quote(purpose)}; Includes = ${nested} }`;
}

/** Quotes a value for PowerShell, which also accepts typographic quotes. */
function quote(text: string): string {
  return `'${text.replaceAll(/['\u2018\u2019\u201a\u201b]/g, "$&$&")}'`;
}

/** Replaces characters that account names don't allow: https://learn.microsoft.com/windows/win32/adschema/a-samaccountname */
function accountName(name: string): string {
  return name.replaceAll(/["/\\[\]:;|=,+*?<>@]/g, "-").slice(0, 256);
}
