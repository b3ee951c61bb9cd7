<?xml version="1.0"?>
<ruleset name="ticketing">
	<description>
		The parts of the WordPress coding style that PHP_CodeSniffer can check with its own sniffs. Debian does not package
		the WordPress standard. If you have installed it, .ci/php/lint runs it too.
	</description>
	<arg name="extensions" value="php"/>
	<arg name="tab-width" value="4"/>
	<arg value="s"/>

	<!-- Mistakes -->
	<rule ref="Generic.PHP.Syntax"/>
	<rule ref="Generic.PHP.RequireStrictTypes"/>
	<rule ref="Generic.PHP.DeprecatedFunctions"/>
	<rule ref="Generic.PHP.NoSilencedErrors"/>
	<rule ref="Generic.PHP.BacktickOperator"/>
	<rule ref="Generic.CodeAnalysis.AssignmentInCondition"/>
	<rule ref="Generic.CodeAnalysis.EmptyStatement"/>
	<rule ref="Generic.Metrics.NestingLevel"/>
	<rule ref="Squiz.PHP.Eval"/>
	<rule ref="Squiz.PHP.NonExecutableCode"/>
	<rule ref="Squiz.Operators.ValidLogicalOperators"/>

	<!-- Declarations and their documentation -->
	<rule ref="Generic.Files.OneObjectStructurePerFile"/>
	<rule ref="Generic.NamingConventions.UpperCaseConstantName"/>
	<rule ref="PEAR.NamingConventions.ValidClassName"/>
	<rule ref="PSR2.Classes.PropertyDeclaration"/>
	<rule ref="Squiz.Scope.MethodScope"/>
	<rule ref="Squiz.Commenting.ClassComment"/>
	<rule ref="Squiz.Commenting.FunctionCommentThrowTag.Missing"/>
	<rule ref="Squiz.Commenting.FunctionComment.Missing"/>
	<rule ref="Squiz.Commenting.FunctionComment.MissingParamTag"/>
	<rule ref="Squiz.Commenting.FunctionComment.ParamNameNoMatch"/>
	<rule ref="Squiz.Commenting.VariableComment.MissingVar"/>

	<!-- Layout -->
	<rule ref="Generic.Arrays.DisallowShortArraySyntax"/>
	<rule ref="Generic.Classes.OpeningBraceSameLine"/>
	<rule ref="Generic.ControlStructures.InlineControlStructure"/>
	<rule ref="Generic.Formatting.SpaceAfterCast"/>
	<rule ref="Generic.Formatting.SpaceAfterNot"/>
	<rule ref="Generic.Functions.OpeningFunctionBraceKernighanRitchie"/>
	<rule ref="Generic.PHP.LowerCaseConstant"/>
	<rule ref="Generic.PHP.LowerCaseKeyword"/>
	<rule ref="Generic.WhiteSpace.DisallowSpaceIndent"/>
	<rule ref="PSR2.Files.ClosingTag"/>
	<rule ref="PSR2.Files.EndFileNewline"/>
	<rule ref="Squiz.ControlStructures.ControlSignature"/>
	<rule ref="Squiz.Strings.DoubleQuoteUsage.NotRequired"/>
	<rule ref="Squiz.WhiteSpace.SuperfluousWhitespace"/>
	<rule ref="PEAR.Functions.FunctionCallSignature">
		<properties>
			<property name="requiredSpacesAfterOpen" value="1"/>
			<property name="requiredSpacesBeforeClose" value="1"/>
		</properties>
	</rule>
</ruleset>
