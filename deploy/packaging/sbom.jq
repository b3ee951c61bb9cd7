# Completes the SBOM from cyclonedx-gomod with $libraries, whose lines have a package type, a name and maybe a version.

def component:
  split(" ") as [$type, $name, $version]
  | ("pkg:\($type)/\($name | sub("@"; "%40"))@\($version)" | rtrimstr("@")) as $purl
  | {"bom-ref": $purl, type: "library", $name, $version, scope: "required", $purl}
  | del(.version | select(. == ""));

# A module that go.mod replaces with a directory of this repository is part of the application.
def is_local: startswith("pkg:golang/./");

($libraries | rtrimstr("\n") | split("\n") | map(component)) as $added
| .metadata.component["bom-ref"] as $application
| .components += $added
| (.dependencies[] | select(.ref == $application) | .dependsOn) += ($added | map(.purl))
| del(.components[] | select(.purl | is_local))
| del(.dependencies[] | select(.ref | is_local))
| del(.. | strings | select(is_local))
# The tool's own checksums depend on the machine that built it.
| del(.metadata.tools[].hashes)
