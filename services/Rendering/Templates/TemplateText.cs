using System.Runtime.CompilerServices;
using Broadsheet.Localization;
using Broadsheet.Rendering.Layout;
using Broadsheet.Site.Languages;
using Fluid.Values;

namespace Broadsheet.Rendering.Templates;

/// <summary>The variable <c>text</c>: the interface text of a language, by keys in snake case.</summary>
internal static class TemplateText
{
    private static readonly ConditionalWeakTable<UiStrings, Dictionary<string, FluidValue>> Texts = [];

    public static Dictionary<string, FluidValue> For(UiStrings strings) => Texts.GetValue(strings, Create);

    private static Dictionary<string, FluidValue> Create(UiStrings strings) =>
        ReaderText
            .Keys.Where(key => key != TextRules.Months)
            .ToDictionary(ModelAccess.ToName, key => StringValue.Create(strings.Texts[key]));
}
