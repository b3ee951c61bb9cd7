package editor

import "ticketing/domain"

// blankTemplate has no tests, settings or description that a new script would have to remove first.
var blankTemplate = domain.ScriptTemplate{
	Name: "blank",
	Project: domain.ScriptProject{
		Script: `export default function (item) {
  // Inspect item.text and return a verdict. Returning nothing raises no objection.
}
`,
		Manifest: `{
  "name": "blank",
  "abi": "ticketing/1",
  "description": ""
}
`,
		Config: "{}\n",
		Tests:  "[]\n",
	},
}
