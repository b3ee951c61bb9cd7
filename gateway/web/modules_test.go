package web

import (
	"regexp"
	"slices"
	"testing"
)

func TestModulesImportOnlyEarlierOnes(t *testing.T) {
	imports := regexp.MustCompile(`(?m)^import .* from "\./(.*)";`)
	for i, name := range forumModules {
		for _, match := range imports.FindAllStringSubmatch(source(t, "gateway/web/static/"+name), -1) {
			if !slices.Contains(forumModules[:i], match[1]) {
				t.Errorf("%s imports %s, which is not before it in forumModules", name, match[1])
			}
		}
	}
}
