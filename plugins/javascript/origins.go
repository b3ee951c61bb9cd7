package javascript

import (
	"fmt"
	"strconv"
	"strings"
)

// origins maps the lines of a bundle to their sources. Each line has originDigits base-36 digits for an index in Files,
// and as many for a line number, which is 0 if unknown. An array of strings would take megabytes of the engine's heap,
// which is copied for each item.
type origins struct {
	Files []string `json:"files"`
	Lines string   `json:"lines"`
}

// originDigits and the base are also in runtime.js.
const (
	originDigits = 4
	maxOrigin    = 36*36*36*36 - 1
)

// packOrigins encodes [Source.Lines].
func packOrigins(lines []string) origins {
	var files []string
	var packed strings.Builder
	indexes := map[string]int64{}
	for _, origin := range lines {
		colon := strings.LastIndexByte(origin, ':')
		file := origin[:max(colon, 0)]
		line, err := strconv.ParseInt(origin[colon+1:], 10, 64)
		if err != nil || line > maxOrigin {
			line = 0
		}

		if _, known := indexes[file]; !known {
			indexes[file] = int64(len(files))
			files = append(files, file)
		}
		for _, n := range []int64{indexes[file], line} {
			fmt.Fprintf(&packed, "%0*s", originDigits, strconv.FormatInt(n, 36))
		}
	}
	return origins{files, packed.String()}
}
