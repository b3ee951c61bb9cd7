package host

import (
	"slices"
	"strings"

	"ticketing/domain"
	"ticketing/internal/text/words"
)

// LinkDomains returns up to limit distinct hosts of an item's links, as conditions find them, without a leading "www.".
func LinkDomains(item *domain.Item, limit int) (hosts []string) {
	var folder words.Folder
	text := folder.Append(nil, item.Title+"\n"+item.Text)
	for _, l := range refineLinks(appendLinks(nil, text), text) {
		host := strings.TrimPrefix(l.address[:l.hostLen], "www.")
		if len(hosts) < limit && !slices.Contains(hosts, host) {
			hosts = append(hosts, strings.Clone(host))
		}
	}
	return hosts
}
