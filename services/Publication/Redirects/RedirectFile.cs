using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives.Ghost;
using Broadsheet.Site.Urls;
using Broadsheet.Text;

namespace Broadsheet.Publication.Redirects;

/// <summary>The redirects of an uploaded file, and the names of its columns that mean nothing here.</summary>
internal sealed record RedirectFile(IReadOnlyList<RedirectRequest> Rules, IReadOnlyList<string> IgnoredColumns)
{
    public const int MaxRules = 50_000;

    public const string SwitchedOff =
        "The rule is switched off in the file, so it was not imported. One that this site has already stays.";

    /// <summary>
    /// Whether the header of a CSV file was not understood, so that the order from, to, status applied.
    /// </summary>
    public bool IsReadByPosition { get; init; }

    /// <summary>Whether the value of a rule's field <c>enabled</c> switches it off.</summary>
    public static bool IsOff(string? enabled) => enabled?.ToLowerInvariant() is "0" or "false" or "no";

    /// <summary>Reads CSV, or Ghost's YAML or JSON. The content tells which it is.</summary>
    public static Result<RedirectFile> Read(string text)
    {
        var first = text.Split('\n', '\r')
            .Select(line => line.Trim())
            .FirstOrDefault(line => line is not ("" or "---" or ['#', ..]), "");
        var file =
            first is ['[' or '{', ..] || BeginsLikeJson(text) ? ReadJson(text)
            : first.Split(':', 2) is [var key, _] && key.Trim('"', '\'').All(char.IsAsciiDigit) || first.EndsWith(':')
                ? ReadYaml(text)
            : RedirectCsv.Read(text);
        return file.Then<RedirectFile>(read =>
            read.Rules.Count switch
            {
                0 => new Problem("The file has no redirects. Give lines like /old,/new,301.").WithCode("redirect.file"),
                > MaxRules => new Problem($"The file has over {MaxRules:N0} redirects. Split it.", 413).WithCode(
                    "splitFile",
                    ("count", MaxRules)
                ),
                _ => read,
            }
        );
    }

    // A comment and a row of CSV may both begin with /*, so only the token after it tells.
    private static bool BeginsLikeJson(string text)
    {
        var reader = new Utf8JsonReader(
            Encoding.UTF8.GetBytes(text),
            new JsonReaderOptions { CommentHandling = JsonCommentHandling.Skip }
        );
        try
        {
            return reader.Read() && reader.TokenType is JsonTokenType.StartArray or JsonTokenType.StartObject;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static Result<RedirectFile> ReadYaml(string text) =>
        GhostYaml
            .Read(text)
            .Then<RedirectFile>(values =>
            {
                if (values.Find(value => value.Keys is [not ("301" or "302"), ..]).Keys is [var other, ..])
                    return new Problem(
                        $"The file has the key “{PlainText.Truncate(other, 60)}”. "
                            + "Ghost's redirects.yaml has only 301 and 302."
                    ).WithCode("redirect.file");
                return new RedirectFile(
                    [
                        .. values
                            .Where(value => value.Keys.Length > 1)
                            .Select(value =>
                                FromGhost(
                                    value.Keys[1],
                                    value.Keys.Length == 2 ? value.Value : null,
                                    value.Keys[0] == "301"
                                )
                            ),
                    ],
                    []
                );
            });

    private static Result<RedirectFile> ReadJson(string text)
    {
        try
        {
            var root = JsonElement.Parse(
                text,
                new() { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip }
            );
            if (root.ValueKind != JsonValueKind.Array)
                return new Problem(
                    "This JSON is no list like Ghost's redirects.json. From a plugin, export CSV."
                ).WithCode("redirect.file");
            return new RedirectFile(
                [
                    .. root.EnumerateArray()
                        .Select(rule =>
                            FromGhost(
                                Find(rule, "from"),
                                Find(rule, "to"),
                                Find(rule, "permanent") is "True" or "true" or "1"
                            ) with
                            {
                                Objection = IsOff(Find(rule, "enabled")) ? SwitchedOff : null,
                            }
                        ),
                ],
                []
            );
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return new Problem(
                $"Line {(error as JsonException)?.LineNumber + 1} is not valid JSON. Nothing was imported."
            ).WithCode("badLine", ("line", (error as JsonException)?.LineNumber + 1));
        }

        static string? Find(JsonElement rule, string name) =>
            rule.ValueKind == JsonValueKind.Object && rule.TryGetProperty(name, out var value)
                ? value.ToString()
                : null;
    }

    // Ghost takes every old URL as a regular expression that reaches to the end, with or without a final slash.
    private static RedirectRequest FromGhost(string? from, string? to, bool isPermanent)
    {
        if (from is ['/', '^' or '\\', .., '/', 'i'])
            // A URL is also looked up in lower case, and patterns ignore the case anyway.
            from = RedirectPattern.FindOnlyUrl(from[1..^2]) is null ? from[1..^2] : from[1..^2].ToLowerInvariant();
        return new()
        {
            From = string.IsNullOrWhiteSpace(from)
                ? null
                : RedirectRequest.Anchor(
                    from.EndsWith('$')
                        ? from
                        : from.TrimEnd('/').TrimEnd('\\')
                            + (from.EndsWith("/?", StringComparison.Ordinal) ? "$" : "/?$")
                ),
            To =
                to is [var first, ..] && char.IsLetterOrDigit(first) && !to.Contains(':', StringComparison.Ordinal)
                    ? "/" + to
                    : to,
            Status = isPermanent ? 301 : 302,
        };
    }
}
