package edge

import "ticketing/domain"

// Command reads a request that changes the item which its path names by id: the id, and the meta data of the command.
// The body goes to in; nil stands for a request that has none.
func (c *Call) Command(in any) (id domain.ID, meta domain.Meta, err error) {
	if id, err = c.ID("id"); err != nil {
		return id, meta, err
	}
	if in != nil {
		if err = c.JSON(in); err != nil {
			return id, meta, err
		}
	}
	meta, err = c.Meta()
	return id, meta, err
}

// ItemForm reads a page's form about the item which its path names by id. Meta comes after it: some pages show beside
// the form what is wrong with its key.
func (c *Call) ItemForm() (id domain.ID, f *Form, err error) {
	if id, err = c.ID("id"); err == nil {
		f, err = c.Form()
	}
	return id, f, err
}

// NamedJSON reads a request about the plugin or rule in its path: the name, and the body into in.
func (c *Call) NamedJSON(in any) (name string, err error) {
	if name, err = c.PathName(); err == nil {
		err = c.JSON(in)
	}
	return name, err
}

// NamedForm reads a page's form about the plugin or rule in its path.
func (c *Call) NamedForm() (name string, f *Form, err error) {
	if name, err = c.PathName(); err == nil {
		f, err = c.Form()
	}
	return name, f, err
}
