using Broadsheet.Site.Urls;

namespace Broadsheet.Site.Settings;

/// <summary>A top-level section.</summary>
public sealed class SectionOptions
{
    /// <summary>Name in the language of the first edition, as in articles.</summary>
    public string Name { get; set; } = "";

    /// <summary>Names in the other editions, by language.</summary>
    public Dictionary<string, string> Names { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Colour of the section; by default one of twelve.</summary>
    public ColourOptions Colour { get; set; } = new();

    internal IEnumerable<string> Problems() =>
        Colour
            .Problems()
            .Select(problem => problem.Detail)
            .Concat(
                Names
                    .Where(name => Slug.Create(name.Value).Length == 0)
                    .Select(name => $"its name in {name.Key} is empty.")
            );
}
