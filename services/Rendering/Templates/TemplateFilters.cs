using System.Net;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Fluid;
using Fluid.Filters;
using Fluid.Values;

namespace Broadsheet.Rendering.Templates;

/// <summary>Liquid's standard filters and our own. None turns text into markup.</summary>
internal static class TemplateFilters
{
    private static readonly string[] Standard =
    [
        .. "abs append at_least at_most capitalize ceil compact concat divided_by downcase find".Split(' '),
        .. "find_index first floor has join last lstrip map minus modulo plus prepend reject remove".Split(' '),
        .. "remove_first remove_last replace replace_first replace_last reverse round rstrip size slice".Split(' '),
        .. "sort sort_natural split strip_newlines sum times truncate truncatewords uniq upcase".Split(' '),
        .. "url_decode url_encode where".Split(' '),
    ];

    public static void AddTo(FilterCollection filters)
    {
        foreach (var name in Standard)
            // Fluid would append a headline to markup without encoding it. So these get only the words of markup.
            if (TemplateOptions.Default.Filters.TryGetValue(name, out var filter))
                Add(name, async (input, arguments, context) =>
                    await filter(await ToWordsAsync(input, context), arguments, context)
                );
        Add("default", MiscFilters.Default);
        Add("date", (input, arguments, context) =>
            MiscFilters.Date(
                input is ObjectValue { Value: TimeModel time } ? StringValue.Create(time.Iso) : input,
                arguments,
                context
            )
        );
        Add("strip", StringFilters.Strip);
        // Text is encoded when it is written.
        foreach (var name in new[] { "escape", "escape_once", "strip_html" })
            Add(name, (input, _, context) => ToWordsAsync(input, context));
        Add("newline_to_br", (input, _, context) => BreakLines(input, context));
        Add("fill", (input, arguments, context) => Fill(input, arguments, context));
        Add("picture_tag", (input, arguments, context) => RenderPicture(input, arguments, context));
        Add("asset_url", (input, _, context) => GetAssetUrl(input.ToStringValue(context), (TemplateRenderer)context));

        void Add(string name, FilterDelegate filter) =>
            filters.AddFilter(name, async (input, arguments, context) =>
                ((TemplateRenderer)context).CheckLimits(await filter(input, arguments, context))
            );
    }

    private static async ValueTask<FluidValue> ToWordsAsync(FluidValue value, TemplateContext context)
    {
        if (value is not StringValue { Encode: false })
            return value;
        var words = await MiscFilters.StripHtml(value, FilterArguments.Empty, context);
        return StringValue.Create(WebUtility.HtmlDecode(words.ToStringValue(context)));
    }

    private static string ToMarkup(FluidValue value, TemplateContext context)
    {
        var text = value.ToStringValue(context);
        return value is StringValue { Encode: false } ? text : SafeHtml.Format($"{text}").ToString();
    }

    private static FluidValue BreakLines(FluidValue input, TemplateContext context) =>
        StringValue.Create(
            ToMarkup(input, context).Replace("&#xA;", "<br>", StringComparison.Ordinal).ReplaceLineEndings("<br>"),
            encode: false
        );

    private static FluidValue Fill(FluidValue input, FilterArguments arguments, TemplateContext context)
    {
        var markup = ToMarkup(input, context);
        foreach (var name in arguments.Names)
        {
            var parts = markup.Split("{" + name + "}");
            var value = ToMarkup(arguments[name], context);
            context.EnsureOutputSize(markup.Length + (parts.Length - 1L) * value.Length);
            markup = string.Join(value, parts);
        }
        return StringValue.Create(markup, encode: false);
    }

    private static FluidValue GetAssetUrl(string name, TemplateRenderer renderer) =>
        StringValue.Create(
            renderer.FindAssetUrl?.Invoke(name) ?? throw new FluidException($"assets/{name} is missing.")
        );

    private static FluidValue RenderPicture(FluidValue input, FilterArguments arguments, TemplateContext context)
    {
        if (input.IsNil())
            return input;
        if (input.ToObjectValue(context) is not PictureModel picture)
            throw new FluidException(
                "picture_tag takes a story's picture. For a logo or an asset, write an img element."
            );
        if (!PicturePlacement.ByName.TryGetValue(arguments.At(0).ToStringValue(context), out var place))
            throw new FluidException($"give picture_tag a size: {string.Join(", ", PicturePlacement.ByName.Keys)}.");

        place = place with { IsFirst = arguments["eager"].ToBooleanValue(context) };
        if (arguments.HasNamed("sizes"))
            place = place with { Sizes = arguments["sizes"].ToStringValue(context) };
        if (arguments.HasNamed("ratio"))
            place = place with { Ratio = ParseRatio(arguments["ratio"].ToStringValue(context)) };
        return TemplateRenderer.ToValue(picture.Render(place));
    }

    private static AspectRatio ParseRatio(string name)
    {
        if (Enum.TryParse(name, ignoreCase: true, out AspectRatio ratio) && Enum.IsDefined(ratio))
            return ratio;
        var names = Enum.GetNames<AspectRatio>().Select(ModelAccess.ToName);
        throw new FluidException($"give picture_tag one of these ratios: {string.Join(", ", names)}.");
    }
}
