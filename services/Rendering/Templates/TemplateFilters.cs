using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Views;
using Broadsheet.Site.Pictures;
using Broadsheet.Themes;
using Fluid;
using Fluid.Filters;
using Fluid.Values;

namespace Broadsheet.Rendering.Templates;

/// <summary>Liquid's standard filters and our own. None turns text into markup.</summary>
internal static partial class TemplateFilters
{
    private static readonly string[] Standard =
    [
        .. "abs append at_least at_most capitalize ceil compact concat divided_by downcase find".Split(' '),
        .. "find_index first floor has join last lstrip map minus modulo plus prepend reject reverse".Split(' '),
        .. "round rstrip size slice sort sort_natural strip_newlines sum times truncate truncatewords".Split(' '),
        .. "uniq upcase url_decode url_encode where".Split(' '),
        .. "base64_decode base64_encode base64_url_safe_decode base64_url_safe_encode".Split(' '),
    ];

    private static readonly string[] Searches =
    [
        .. "remove remove_first remove_last replace replace_first replace_last split".Split(' '),
    ];

    public static void AddTo(FilterCollection filters)
    {
        // Fluid would append a headline to markup without encoding it. So these get only the words of markup.
        foreach (var name in Standard)
            if (TemplateOptions.Default.Filters.TryGetValue(name, out var filter))
                Add(name, (input, arguments, context) => filter(ToWords(input, context), arguments, context));
        foreach (var name in Searches)
            if (TemplateOptions.Default.Filters.TryGetValue(name, out var filter))
                Add(name, (input, arguments, context) =>
                {
                    var words = ToWords(input, context);
                    ((TemplateRenderer)context).CheckSearch(words, arguments.At(0));
                    return filter(words, arguments, context);
                });
        Add("default", MiscFilters.Default);
        Add("date", FormatDateAsync);
        Add("local_date", FormatLocalDateAsync);
        Add("strip", StringFilters.Strip);
        // Text is encoded when it is written.
        Add("escape", (input, _, context) => ToWords(input, context));
        Add("escape_once", (input, _, context) => ChangeText(input, context, text => WebUtility.HtmlDecode(text)));
        Add("strip_html", (input, _, context) => ChangeText(input, context, RemoveClosedTags));
        Add("newline_to_br", (input, _, context) => BreakLines(input, context));
        Add("fill", (input, arguments, context) => Fill(input, arguments, context));
        Add("picture_tag", (input, arguments, context) => RenderPicture(input, arguments, context));
        Add("lead_tag", (input, arguments, context) => RenderLead(input, arguments, (TemplateRenderer)context));
        Add("asset_url", (input, _, context) => GetAssetUrl(input.ToStringValue(context), (TemplateRenderer)context));

        void Add(string name, FilterDelegate filter) =>
            filters.AddFilter(name, async (input, arguments, context) =>
                ((TemplateRenderer)context).CheckLimits(await filter(input, arguments, context))
            );
    }

    private static string ToWords(string html) => WebUtility.HtmlDecode(Markup().Replace(html, ""));

    private static FluidValue ToWords(FluidValue value, TemplateContext context)
    {
        if (value is not StringValue { Encode: false })
            return value;
        return StringValue.Create(ToWords(value.ToStringValue(context)));
    }

    private static FluidValue ChangeText(FluidValue value, TemplateContext context, Func<string, string> change) =>
        value is StringValue { Encode: true }
            ? StringValue.Create(change(value.ToStringValue(context)))
            : ToWords(value, context);

    // In text, "a<b" is a comparison.
    private static string RemoveClosedTags(string text)
    {
        var end = text.LastIndexOf('>') + 1;
        return Markup().Replace(text[..end], "") + text[end..];
    }

    private static ValueTask<FluidValue> FormatDateAsync(
        FluidValue input,
        FilterArguments arguments,
        TemplateContext context
    ) =>
        MiscFilters.Date(
            input is ObjectValue { Value: TimeModel time } ? StringValue.Create(time.Iso) : input,
            arguments,
            context
        );

    private static async ValueTask<FluidValue> FormatLocalDateAsync(
        FluidValue input,
        FilterArguments arguments,
        TemplateContext context
    )
    {
        if (
            arguments.At(0).IsNil()
            || ((TemplateRenderer)context).Dates is not { } dates
            || !DateTime.TryParse(await FormatAsync("%Y-%m-%d"), CultureInfo.InvariantCulture, out var day)
        )
            return input;
        var format = dates.Fill(arguments.At(0).ToStringValue(context), day);
        return StringValue.Create(dates.ConvertDigits(await FormatAsync(format)));

        async Task<string> FormatAsync(string pattern) =>
            (
                await FormatDateAsync(input, new FilterArguments().Add(StringValue.Create(pattern)), context)
            ).ToStringValue(context);
    }

    // Whatever is not closed runs to the end, as in a browser. Fluid's strip_html takes quadratic time over it.
    [GeneratedRegex(
        @"<(script|style)\b.*?(</\1>|\z)|<!--.*?(-->|\z)|<[a-z/!][^>]*>?",
        RegexOptions.Singleline | RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Markup();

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

    private static FluidValue GetAssetUrl(string name, TemplateRenderer renderer)
    {
        // The layout is also that of account pages, which get no script of a theme.
        if (ThemePaths.IsScript(name))
            throw new FluidException($"{ThemePaths.Script} is loaded automatically. Let it import other scripts.");
        var url = renderer.FindAssetUrl?.Invoke(name) ?? throw new FluidException($"assets/{name} is missing.");
        return StringValue.Create(url);
    }

    private static FluidValue RenderPicture(FluidValue input, FilterArguments arguments, TemplateContext context)
    {
        if (input.IsNil())
            return input;
        if (input.ToObjectValue(context) is not PictureModel picture)
            throw new FluidException(
                "picture_tag takes a story's picture. For a logo or an asset, write an img element."
            );
        return TemplateRenderer.ToValue(picture.Render(ReadPlace("picture_tag", arguments, context)));
    }

    private static FluidValue RenderLead(FluidValue input, FilterArguments arguments, TemplateRenderer renderer)
    {
        if (input.IsNil())
            return input;
        if (input.ToObjectValue(renderer) is not ArticleModel article)
            throw new FluidException("lead_tag takes the article, as in {{ article | lead_tag: 'full' }}.");
        var place = ReadPlace("lead_tag", arguments, renderer) with { IsFirst = true };
        var lead = article.RenderLead?.Invoke(place) ?? article.Lead;
        renderer.Leads?.Add(lead);
        return TemplateRenderer.ToValue(lead);
    }

    private static PicturePlacement ReadPlace(string filter, FilterArguments arguments, TemplateContext context)
    {
        if (!PicturePlacement.ByName.TryGetValue(arguments.At(0).ToStringValue(context), out var place))
            throw new FluidException($"give {filter} a size: {string.Join(", ", PicturePlacement.ByName.Keys)}.");

        place = place with { IsFirst = arguments["eager"].ToBooleanValue(context) };
        if (arguments.HasNamed("sizes"))
            place = place with { Sizes = arguments["sizes"].ToStringValue(context) };
        if (arguments.HasNamed("ratio"))
            place = place with { Ratio = ParseRatio(filter, arguments["ratio"].ToStringValue(context)) };
        return place;
    }

    private static AspectRatio ParseRatio(string filter, string name)
    {
        if (Enum.TryParse(name, ignoreCase: true, out AspectRatio ratio) && Enum.IsDefined(ratio))
            return ratio;
        var names = Enum.GetNames<AspectRatio>().Select(ModelAccess.ToName);
        throw new FluidException($"give {filter} one of these ratios: {string.Join(", ", names)}.");
    }
}
