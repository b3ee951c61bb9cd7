package content

import (
	"testing"

	"ticketing/domain"
)

func TestTreeKeepsEveryComment(t *testing.T) {
	id := func(n uint64) domain.ID {
		return domain.NewID(1, domain.NewID(0, domain.ID{}.Time(), 0).Time(), n)
	}
	got := tree([]domain.Comment{
		{ID: id(1)}, {ID: id(2)}, {ID: id(3), Parent: id(1)}, {ID: id(4), Parent: id(9)}, {ID: id(5), Parent: id(3)}, {ID: id(6), Parent: id(6)},
	}, domain.Viewer{})
	var order []byte
	for _, c := range got {
		order = append(order, '0'+c.ID[15], ':', '0'+byte(c.Level), ' ')
	}
	if string(order) != "1:0 3:1 5:2 2:0 4:0 6:0 " {
		t.Errorf("%s", order)
	}
}
