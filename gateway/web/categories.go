package web

import (
	"slices"

	"ticketing/domain"
)

// A Category is one of [domain.PolicyCategories], with its display name.
type Category struct{ ID, Name string }

// Categories returns all categories, the most common first.
func Categories() []Category {
	return []Category{
		{domain.NoticeCategoryUnspecified, "Other or not sure"},
		{"data_protection_and_privacy_violations", "Privacy violation"},
		{"illegal_or_harmful_speech", "Defamation or hate speech"},
		{"cyber_violence", "Harassment or stalking"},
		{"cyber_violence_against_women", "Online violence against women"},
		{"violence", "Threats or violence"},
		{domain.NoticeCategoryMinors, "Child abuse or harm to minors"},
		{"intellectual_property_infringements", "Copyright or trademark infringement"},
		{"scams_and_fraud", "Scams or fraud"},
		{"self_harm", "Promotion of self-harm"},
		{"risk_for_public_security", "Terrorism or risk to public safety"},
		{"unsafe_and_prohibited_products", "Unsafe or prohibited products"},
		{"consumer_information", "Misleading consumer information"},
		{"negative_effects_on_civic_discourse_or_elections", "Election interference"},
		{"animal_welfare", "Animal cruelty"},
		{domain.PolicyCategoryOther, "Other breach of the rules"},
	}
}

// NoticeCategories returns the categories that can be illegal.
func NoticeCategories() []Category {
	return slices.DeleteFunc(Categories(), func(c Category) bool { return c.ID == domain.PolicyCategoryOther })
}

func categoryName(id string) string {
	all := Categories()
	return all[max(0, slices.IndexFunc(all, func(c Category) bool { return c.ID == id }))].Name
}
