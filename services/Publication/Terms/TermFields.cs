using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Site.Terms;
using Broadsheet.Text;

namespace Broadsheet.Publication.Terms;

/// <summary>Checks the fields of a <see cref="TermChange"/> and applies them.</summary>
internal static class TermFields
{
    /// <summary>The longest name, as in articles.</summary>
    public const int MaxName = 80;

    /// <summary>The most levels of a section, as in articles.</summary>
    public const int MaxLevels = 5;

    public const int MaxRole = 200;
    public const int MaxDescription = 2_000;

    private const int MaxLinks = 10;
    private const int MaxUrl = 500;

    /// <summary>The first fault of a change, or null.</summary>
    public static Problem? Check(TermKind kind, TermChange change, SiteOptions site)
    {
        if (kind != TermKind.Section && change is not { Parent: null, Colour: null, Names: null })
            return new("parent, colour and names are for sections only. Leave them out.");
        if (kind != TermKind.Author && change.Role is not null)
            return new("role is for authors only. Leave it out.");
        if (kind != TermKind.Author && change is not { Website: null, Links: null })
            return new("website and links are for authors only. Leave them out.");
        if (!string.IsNullOrWhiteSpace(change.Website) && CleanUrl(change.Website) is null)
            return new Problem("website: give a whole URL that begins with https://.")
                .WithCode("httpsUrl")
                .At("website");
        if (change.Links is { } links && (links.Count > MaxLinks || links.Any(link => CleanUrl(link) is null)))
            return new Problem($"links: give at most {MaxLinks} whole URLs that begin with https://.")
                .WithCode("urls", ("count", MaxLinks))
                .At("links");
        if (change.Name is not null && CheckName(kind, "name", change.Name) is { } problem)
            return problem;
        if (change.Description?.Length > MaxDescription)
            return new Problem($"description: give at most {MaxDescription:N0} characters.")
                .WithCode("tooLong", ("count", MaxDescription))
                .At("description");
        if (change.Role?.Length > MaxRole)
            return new Problem($"role: give at most {MaxRole} characters.")
                .WithCode("tooLong", ("count", MaxRole))
                .At("role");
        if (change.Position < 0)
            return new("position: give a place from 1, or 0 for none.");
        if (CleanColour(change.Colour)?.Problems().FirstOrDefault() is { } colour)
            return colour.Prefix("colour: ").At("colour");
        foreach (var (language, name) in change.Names?.Where(name => !string.IsNullOrWhiteSpace(name.Value)) ?? [])
        {
            if (!site.Editions.Exists(edition => edition.Language.Equals(language, StringComparison.OrdinalIgnoreCase)))
                return new Problem(
                    $"names: the site has no further edition in the language {PlainText.ToLine(language, 35)}."
                )
                    .WithCode("unknownChoice")
                    .At("names");
            if (CheckName(kind, "names." + language, name!) is { } translated)
                return translated;
        }
        return null;
    }

    /// <summary>The record with all fields of a change but its name, parent and position.</summary>
    /// <param name="record">The stored record.</param>
    /// <param name="shown">The same with the values of the publication's file.</param>
    /// <param name="change">A change that has passed <see cref="Check"/>.</param>
    public static Term Apply(Term record, Term shown, TermChange change) =>
        record with
        {
            Description = change.Description is null ? record.Description : PlainText.ToLine(change.Description) ?? "",
            Role = change.Role is null ? record.Role : PlainText.ToLine(change.Role) ?? "",
            Website = change.Website is null ? record.Website : CleanUrl(change.Website),
            Links = change.Links?.Select(link => CleanUrl(link)!).Distinct().ToList() ?? record.Links,
            IsHidden = change.IsHidden ?? record.IsHidden,
            Colour = CleanColour(change.Colour) ?? record.Colour,
            EditionNames = change.Names is null ? record.EditionNames : MergeNames(shown.EditionNames, change.Names),
        };

    private static Problem? CheckName(TermKind kind, string field, string text) =>
        text.Length > 10 * MaxName
        || PlainText.ToLine(text) is not { Length: <= MaxName } name
        || !name.Any(char.IsLetterOrDigit)
        || Term.GetKey(kind, [name]).Length == 0
            ? new Problem($"{field}: give 1 to {MaxName} characters with a letter or a digit.")
                .WithCode("nameLength", ("count", MaxName))
                .At(field)
        : kind == TermKind.Section && SectionPathParser.Split(name) is var parts && !parts.SequenceEqual([name])
            ? new Problem(
                $"{field}: “{name}” would be read as a path of sections. Give one name, and choose its parent."
            )
                .WithCode("term.path")
                .At(field)
        : null;

    private static string? CleanUrl(string? text) =>
        text?.Length <= MaxUrl
        && Uri.TryCreate(text.Trim(), UriKind.Absolute, out var url)
        && url is { Scheme: "https" or "http", UserInfo: "" }
            ? url.AbsoluteUri
            : null;

    private static ColourOptions? CleanColour(ColourOptions? colour) =>
        colour is null
            ? null
            : new() { Light = PlainText.ToLine(colour.Light, 20), Dark = PlainText.ToLine(colour.Dark, 20) };

    private static Dictionary<string, string> MergeNames(
        IReadOnlyDictionary<string, string>? known,
        IReadOnlyDictionary<string, string?> changes
    )
    {
        var names = new Dictionary<string, string>(known?.AsEnumerable() ?? [], StringComparer.OrdinalIgnoreCase);
        foreach (var (language, text) in changes)
            if (PlainText.ToLine(text) is { } name)
                names[language] = name;
            else
                names.Remove(language);
        return names;
    }
}
