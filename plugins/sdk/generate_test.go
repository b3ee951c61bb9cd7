package sdk

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"ticketing/domain"
	"ticketing/plugins/abi"
)

var update = flag.Bool("update", false, "regenerate the ABI definitions of the SDKs")

const generated = "// Generated from plugins/abi by `go test ./plugins/sdk -update`. DO NOT EDIT.\n"

func TestGeneratedFilesMatchTheABI(t *testing.T) {
	for path, want := range map[string]string{
		"rust/src/abi.rs":       rustABI(),
		"assemblyscript/abi.ts": scriptABI(),
		"go/field_numbers.go":   goFields(),
	} {
		if *update {
			if err := os.WriteFile(path, []byte(want), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if got, err := os.ReadFile(path); err != nil || string(got) != want {
			t.Errorf("%s is out of date; run go test ./plugins/sdk -update (%v)", path, err)
		}
	}
}

// A host function that is added to the ABI needs a wrapper in each SDK.
func TestSDKsCallEveryHostFunction(t *testing.T) {
	for dir, prefix := range map[string]string{"rust": "abi::host_", "assemblyscript": "abi.host_"} {
		sources, err := read(dir)
		if err != nil {
			t.Fatal(err)
		}
		var all strings.Builder
		for _, content := range sources {
			all.Write(content)
		}
		for _, f := range abi.Imports() {
			if !strings.Contains(all.String(), prefix+f.Name+"(") {
				t.Errorf("the %s SDK never calls %s", dir, f.Name)
			}
		}
	}
}

type constant struct {
	name  string
	value int
}

type enum struct {
	name, doc string
	members   []constant
}

func enums() []enum {
	var fields []constant
	for id := range abi.FieldID(64) {
		var name string
		for word := range strings.FieldsSeq(strings.ReplaceAll(id.String(), "_", " ")) {
			name += strings.ToUpper(word[:1]) + word[1:]
		}
		if name != "" {
			fields = append(fields, constant{name, int(id)})
		}
	}
	return []enum{
		{"Field", "A field of an item. The manifest must declare each field that the rule reads.", fields},
		{"Kind", "The type of an item.", []constant{{"Post", int(domain.KindPost)}, {"Comment", int(domain.KindComment)}}},
		{"Action", "What happens to an item, mildest first.", []constant{{"None", int(domain.ActionNone)},
			{"Allow", int(domain.ActionAllow)}, {"Flag", int(domain.ActionFlag)}, {"Hold", int(domain.ActionHold)},
			{"Reject", int(domain.ActionReject)}}},
		{"Form", "A text normalization: lowercase, folded as for word matching, or the UTS #39 skeleton.",
			[]constant{{"Lower", abi.NormLower}, {"Folded", abi.NormFolded}, {"Skeleton", abi.NormSkeleton}}},
		{"ErrorCode", "The reason why a host function failed.", []constant{{"NotFound", int(abi.NoEntry)},
			{"Denied", int(abi.Denied)}, {"LimitExceeded", int(abi.Limit)}, {"InvalidArgument", int(abi.BadArgument)},
			{"TooLarge", int(abi.TooBig)}, {"Unavailable", int(abi.Unavailable)}}},
	}
}

func constants() []constant {
	return []constant{
		{"HEADER_SIZE", abi.HeaderSize}, {"ENTRY_SIZE", abi.EntrySize},
		{"FLAG_EDIT", abi.FlagEdit}, {"FLAG_MODERATOR", abi.FlagModerator}, {"FLAG_OPERATOR", abi.FlagOperator},
		{"FLAG_ON_TOPIC_LINK", abi.FlagOnTopicLink},
		{"STATUS_OK", int(abi.StatusOK)}, {"STATUS_ABSTAIN", int(abi.StatusAbstain)},
		{"STATUS_ERROR", int(abi.StatusError)}, {"HASH_TEXT", abi.HashText}, {"HASH_SIMILAR", abi.HashSimilar},
		{"EXPLAIN_MATCH", abi.ExplainMatch}, {"EXPLAIN_NOTE", abi.ExplainNote},
		{"EXPLAIN_CONDITION", abi.ExplainCondition}, {"MAX_FRAME", abi.MaxFrame}, {"MAX_SCORE", abi.MaxScore},
		{"MAX_LABELS", abi.MaxLabels}, {"MAX_LABEL", abi.MaxLabel}, {"MAX_DETAIL", abi.MaxDetail},
	}
}

// signature returns a host function's parameter list and result type, which is empty if it has none.
func signature(f abi.Signature) (params, result string) {
	types := map[abi.ValueType]string{abi.I32: "i32", abi.I64: "i64"}
	var list []string
	for i, p := range f.Params {
		list = append(list, fmt.Sprintf("%c: %s", 'a'+i, types[p]))
	}
	for _, r := range f.Results {
		result = types[r]
	}
	return strings.Join(list, ", "), result
}

func rustABI() string {
	var b strings.Builder
	b.WriteString(generated)
	for _, e := range enums() {
		fmt.Fprintf(&b, "\n/// %s\n#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]\npub enum %s {\n",
			e.doc, e.name)
		for _, m := range e.members {
			fmt.Fprintf(&b, "    %s = %d,\n", m.name, m.value)
		}
		b.WriteString("}\n")
	}
	b.WriteString("\n")
	for _, c := range constants() {
		fmt.Fprintf(&b, "pub const %s: usize = %d;\n", c.name, c.value)
	}
	fmt.Fprintf(&b, "\nimports! {\n    %q;\n", abi.Module)
	for _, f := range abi.Imports() {
		params, result := signature(f)
		if result != "" {
			result = " -> " + result
		}
		fmt.Fprintf(&b, "    %q fn host_%s(%s)%s;\n", f.Name, f.Name, params, result)
	}
	return b.String() + "}\n"
}

func scriptABI() string {
	var b strings.Builder
	b.WriteString(generated)
	for _, e := range enums() {
		fmt.Fprintf(&b, "\n/** %s */\nexport enum %s {\n", e.doc, e.name)
		for _, m := range e.members {
			fmt.Fprintf(&b, "  %s = %d,\n", m.name, m.value)
		}
		b.WriteString("}\n")
	}
	b.WriteString("\n")
	for _, c := range constants() {
		fmt.Fprintf(&b, "export const %s: i32 = %d;\n", c.name, c.value)
	}
	for _, f := range abi.Imports() {
		params, result := signature(f)
		if result == "" {
			result = "void"
		}
		fmt.Fprintf(&b, "\n// @ts-expect-error: decorator\n@external(%q, %q)\nexport declare function host_%s(%s): %s;\n",
			abi.Module, f.Name, f.Name, params, result)
	}
	return b.String()
}
