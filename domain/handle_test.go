package domain

import (
	"regexp"
	"strings"
	"testing"
)

func FuzzCheckHandle(f *testing.F) {
	for _, s := range []string{"", "a", "ab", "Ada_L-2", "_a", "a-", "a__b", "a_-b", "a.b", "аda", "a b", "ab\n",
		strings.Repeat("a", MaxHandle), strings.Repeat("a", MaxHandle+1)} {
		f.Add(s)
	}
	documented := regexp.MustCompile(`^[A-Za-z0-9]+([_-][A-Za-z0-9]+)*$`)
	f.Fuzz(func(t *testing.T, s string) {
		want := documented.MatchString(s) && len(s) >= MinHandle && len(s) <= MaxHandle
		if err := CheckHandle(s); (err == nil) != want {
			t.Errorf("%q: %v", s, err)
		}
	})
}

func TestHandleSkeleton(t *testing.T) {
	seen := map[string]string{}
	for _, alike := range []string{"bill B1LL biIl b_i-ll", "tom T0M torn tor_n", "will vvill v-vi11", "bell", "tim"} {
		group := strings.Fields(alike)
		skeleton := HandleSkeleton(group[0])
		if seen[skeleton] != "" {
			t.Errorf("%s looks like %s", group[0], seen[skeleton])
		}
		seen[skeleton] = group[0]
		for _, handle := range group {
			if HandleSkeleton(handle) != skeleton {
				t.Errorf("%s does not look like %s", handle, group[0])
			}
		}
	}
}

func TestReservedHandles(t *testing.T) {
	for want, handles := range map[bool]string{
		true:  "admin Adm1n adrnin ad_min admin42 SiteAdmin administrator m0d mod_7 the-staff support_team everyone a11",
		false: "badminton modest model3 team_rocket stafford ally user1234 anonymous",
	} {
		for handle := range strings.FieldsSeq(handles) {
			if IsReservedHandle(handle) != want {
				t.Errorf("%s is reserved: %v", handle, !want)
			}
		}
	}
}
