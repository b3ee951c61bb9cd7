package textfile

import "testing"

func TestCellsStayText(t *testing.T) {
	for cell, want := range map[string]string{"=1+1": "'=1+1", "+49": "'+49", "-x": "'-x", "@ann": "'@ann", "\tx": "'\tx",
		"Ann": "Ann", "a=b": "a=b", "": ""} {
		if got := TextCell(cell); got != want {
			t.Errorf("%q becomes %q", cell, got)
		}
	}
}
