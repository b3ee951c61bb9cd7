package web

import (
	"fmt"
	"maps"
	"slices"
)

// icons maps the values of the data-icon attribute to SVG paths, which are stroked on a 16 × 16 grid.
var icons = map[string]string{
	"alert":    "M8 2.2 14.5 13.5h-13zm0 4.3v3.2m0 1.8v.1",
	"at":       "M10.5 8a2.5 2.5 0 1 0-5 0 2.5 2.5 0 0 0 5 0V5.5v3.2a1.75 1.75 0 0 0 3.5 0V8a6 6 0 1 0-3 5.2",
	"bell":     "M4 6.3a4 4 0 0 1 8 0c0 3 1 4 1.5 4.9h-11C3 10.3 4 9.3 4 6.3zm2.5 7.2a1.8 1.8 0 0 0 3 0",
	"bold":     "M4.5 8h4a2.5 2.5 0 0 0 0-5h-4v10h4.7a2.5 2.5 0 0 0 0-5z",
	"bookmark": bookmarkPath,
	"check":    "m3 8.5 3.2 3.2L13 4.8",
	"close":    "m4 4 8 8m0-8-8 8",
	"code":     "M5.5 4.5 2 8l3.5 3.5m5-7L14 8l-3.5 3.5",
	"comment":  "M3.5 2.8h9q1.5 0 1.5 1.5v5.2q0 1.5-1.5 1.5H8l-3.3 2.7V11H3.5Q2 11 2 9.5V4.3q0-1.5 1.5-1.5z",
	"edit":     "m2.5 13.5.7-3.2L11 2.5 13.5 5l-7.8 7.8zM9.5 4 12 6.5",
	"error":    "M8 1.8a6.2 6.2 0 1 0 .01 0M5.8 5.8l4.4 4.4m0-4.4-4.4 4.4",
	"flag":     "M3.5 14V2.5h9l-2 3.2 2 3.3h-9",
	"grid":     "M2.5 2.5h4v4h-4zm7 0h4v4h-4zm-7 7h4v4h-4zm7 0h4v4h-4z",
	"heart":    heartPath,
	"image":    "M2.5 3h11v10h-11zm0 8 3.3-3.3 2.7 2.8 2-2 3 3M10.5 5.5a.3.3 0 1 0 .01 0",
	"inbox":    "M2 9l2-6h8l2 6v4H2zm0 0h3.5l1 1.5h3l1-1.5H14",
	"italic":   "M7 3h5M4 13h5m.5-10-3 10",
	"link":     "M7 9a2.8 2.8 0 0 0 4 0l2-2a2.8 2.8 0 0 0-4-4l-.7.7M9 7a2.8 2.8 0 0 0-4 0L3 9a2.8 2.8 0 0 0 4 4l.7-.7",
	"list":     "M6 4h7.5M6 8h7.5M6 12h7.5M2.5 4h.3m-.3 4h.3m-.3 4h.3",
	"lock":     "M3.5 7h9v6.5h-9zm2 0V5a2.5 2.5 0 0 1 5 0v2",
	"more":     "M3 7.5a.5.5 0 1 0 .01 0M8 7.5a.5.5 0 1 0 .01 0M13 7.5a.5.5 0 1 0 .01 0",
	"mute":     "M8 2a6 6 0 1 0 .01 0M3.8 3.8l8.4 8.4",
	"pin":      "M5.3 2h5.4M6.3 2v4L4 9.5h8L9.7 6V2M8 9.5V14",
	"plus":     "M8 3v10M3 8h10",
	"quote":    "M3 3v10m3.5-8.5h7M6.5 8h7m-7 3.5H11",
	"reply":    "M6 3.5 2.5 7 6 10.5M2.5 7h7a4 4 0 0 1 4 4v1.5",
	"search":   "M7 2.2a4.8 4.8 0 1 0 .01 0m3.6 8.4L14 14",
	"settings": "M2 4.5h6.5m4 0H14m-3.5-2a2 2 0 1 0 .01 0M2 11.5h1.5m4 0H14m-8.5-2a2 2 0 1 0 .01 0",
	"shield":   "m8 2 5 1.8v4C13 11 10.8 13 8 14c-2.8-1-5-3-5-6.2v-4z",
	"sign-out": "M6.5 2.5h-4v11h4M10.5 5l3 3-3 3m3-3H6",
	"star":     "m8 2 1.8 3.9 4.2.5-3.1 2.9.8 4.2L8 11.4l-3.7 2.1.8-4.2L2 6.4l4.2-.5z",
	"trash":    "M2.5 4.5h11M6 4.5v-2h4v2m-6 0 .6 9h6.8l.6-9",
	"user":     "M8 2.3a2.8 2.8 0 1 0 .01 0M2.8 13.7c.5-4.4 9.9-4.4 10.4 0",
}

// meanings lists the elements that have an icon without the attribute, so that color is never their only sign. A later
// entry overrides an earlier one. components.css places the icons.
var meanings = [...]struct{ selector, icon string }{
	{"button.approve,.notice,.faults.calm", "check"},
	{"button.reject", "close"},
	{".reason", "alert"},
	{".notice.bad,.reason.bad,.faults,.troubles,small.fault", "error"},
}

const bookmarkPath = "M4 2.5h8v11l-4-3-4 3z"

const heartPath = "M8 13.5C4.5 11.2 2 8.8 2 6a3.1 3.1 0 0 1 6-1.1A3.1 3.1 0 0 1 14 6c0 2.8-2.5 5.2-6 7.5z"

// appendIconStyles appends a rule for each icon to a style sheet. The icons are CSS masks, so they take the color of
// the text, and a page that shows one a hundred times does not repeat its path.
func appendIconStyles(css []byte) []byte {
	const rule = `%s{--icon:url("data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16' ` +
		`stroke='red' stroke-width='1.4' stroke-linecap='round' stroke-linejoin='round'>` +
		`<path fill='%s' d='%s'/></svg>")}` + "\n"
	for _, name := range slices.Sorted(maps.Keys(icons)) {
		css = fmt.Appendf(css, rule, "[data-icon="+name+"]", "none", icons[name])
	}
	for _, m := range meanings {
		css = fmt.Appendf(css, rule, m.selector, "none", icons[m.icon])
	}
	css = fmt.Appendf(css, rule, "[data-icon=bookmark][aria-pressed=true]", "red", bookmarkPath)
	return fmt.Appendf(css, rule, "[data-icon=heart][aria-pressed=true]", "red", heartPath)
}
