package edge

// QueryAll returns all values of a query parameter that may be repeated. They may be invalid UTF-8.
func (c *Call) QueryAll(name string) (values []string) {
	for _, value := range c.QueryArgs().PeekMulti(name) {
		values = append(values, string(value))
		c.read = append(c.read, name)
	}
	return values
}
