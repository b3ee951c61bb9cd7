package edge

import "ticketing/domain"

// Command parses a request that changes the item {id}. It returns the ID and the command's metadata, and decodes the
// JSON body into in. Pass nil for a request without a body.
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

// ItemForm parses a form about the item {id}. The caller calls Meta afterwards, because some pages show an idempotency
// key error next to the form.
func (c *Call) ItemForm() (id domain.ID, f *Form, err error) {
	if id, err = c.ID("id"); err == nil {
		f, err = c.Form()
	}
	return id, f, err
}

// NamedJSON returns the plugin or rule name in the path, and decodes the JSON body into in.
func (c *Call) NamedJSON(in any) (name string, err error) {
	if name, err = c.PathName(); err == nil {
		err = c.JSON(in)
	}
	return name, err
}

// NamedForm returns the plugin or rule name in the path, and the form.
func (c *Call) NamedForm() (name string, f *Form, err error) {
	if name, err = c.PathName(); err == nil {
		f, err = c.Form()
	}
	return name, f, err
}
