using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>Words in square brackets that may be a tag of a shortcode. They may as well be prose.</summary>
internal sealed partial class Shortcode
{
    private readonly Match match;

    private Shortcode(Match match) => this.match = match;

    public string Name => field ??= match.Groups["name"].Value.ToLowerInvariant();

    public string Markup => match.Value;

    public int Start => match.Index;

    public int End => match.Index + match.Length;

    public bool IsEndTag => match.Groups["end"].Success;

    /// <summary>The end tag of a start tag, or the start tag of an end tag.</summary>
    public Shortcode? Partner { get; private set; }

    public string Arguments => match.Groups["arguments"].Value;

    /// <summary>Its arguments, decoded. Those without a name have an empty one.</summary>
    public IReadOnlyList<(string Name, string Value)> Settings =>
        field ??= [
            .. Argument()
                .Matches(Arguments.Replace("&quot;", "\"").Replace("&#8221;", "”").Replace("&#8243;", "″"))
                .Select(argument =>
                    (
                        argument.Groups["name"].Value.ToLowerInvariant(),
                        WebUtility.HtmlDecode(argument.Groups["value"].Value).Trim()
                    )
                ),
        ];

    /// <summary>The value of the first of these settings that has one.</summary>
    public string? Find(params string[] names) =>
        names
            .SelectMany(name => Settings.Where(setting => setting.Name == name))
            .Select(setting => setting.Value)
            .FirstOrDefault(value => value.Length > 0);

    /// <summary>The HTML between a start tag and its end tag; empty if it has none.</summary>
    public ReadOnlySpan<char> GetContent(string html) => Partner is null ? [] : html.AsSpan(End, Partner.Start - End);

    /// <summary>Finds the candidates of a text, and pairs each end tag with the nearest start tag.</summary>
    public static List<Shortcode> FindAll(string html)
    {
        var codes = Tag().Matches(html).Select(match => new Shortcode(match)).ToList();
        var open = new Dictionary<string, Stack<Shortcode>>();
        foreach (var code in codes)
        {
            if (!open.TryGetValue(code.Name, out var starts))
                open[code.Name] = starts = [];
            if (!code.IsEndTag && !code.Arguments.EndsWith(" /", StringComparison.Ordinal))
                starts.Push(code);
            else if (code.IsEndTag && starts.TryPop(out var start))
                (start.Partner, code.Partner) = (code, start);
        }
        return codes;
    }

    /// <summary>Whether nothing but tags stands beside it in its line.</summary>
    public bool IsAlone(string html) =>
        BeginsLine(html) && html.AsSpan(End).TrimStart(" \t") is [] or ['\n' or '\r' or '<', ..];

    public bool BeginsLine(string html) =>
        html.AsSpan(0, Start).TrimEnd(" \t") is ([] or [.., '\n' or '\r' or '>']) and var before
        && before[Math.Max(0, before.Length - 9)..] is var tail
        && tail[(tail.LastIndexOf('<') + 1)..] is not ("/a>" or "/b>" or "/i>" or "/em>" or "/strong>" or "/span>");

    [GeneratedRegex(
        @"\[(?<end>/)?(?<name>[\p{L}_][\w-]{0,60})(?<arguments>[\s=/:](?>[^\[\]]*))?\]",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Tag();

    [GeneratedRegex(
        """(?:(?<name>[\w-]{1,80})\s*=\s*|=)?(?:"(?<value>[^"]*)"|'(?<value>[^']*)'|[“”″](?<value>[^“”″]*)[“”″]"""
            + @"|(?<value>\S+))",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Argument();
}
