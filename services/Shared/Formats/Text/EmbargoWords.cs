using System.Buffers;

namespace Broadsheet.Formats.Text;

/// <summary>The lists of <c>Words/embargo.json</c>, which explains each.</summary>
internal static class EmbargoWords
{
    private static readonly Dictionary<string, string[]> Lists = PhraseList.ReadFile(
        typeof(EmbargoWords).Assembly,
        "Broadsheet.Formats.embargo.json"
    );

    public static PhraseList Notices { get; } = new(Lists["notices"]);
    public static PhraseList Terms { get; } = new(Lists["terms"]);
    public static PhraseList TermsWithClock { get; } = new(Lists["termsWithClock"]);
    public static PhraseList Openings { get; } = new([.. Lists["openings"], .. Lists["demonstratives"]]);
    public static PhraseList Demonstratives { get; } = new(Lists["demonstratives"]);
    public static PhraseList Until { get; } = new(Lists["until"]);
    public static PhraseList Connectors { get; } = new([.. Lists["connectors"], .. Lists["until"]]);
    public static PhraseList Denials { get; } = new(Lists["denials"]);
    public static PhraseList Clocks { get; } = new(Lists["clocks"]);
    public static PhraseList Times { get; } = new(Lists["times"]);

    /// <summary>Words of scripts without spaces, which only a search for characters finds.</summary>
    public static IEnumerable<string> UnspacedTimes => Lists["times"].Where(word => word[0] >= '\u3000');

    /// <summary>The longest word of each phrase, to pass over most texts quickly.</summary>
    public static SearchValues<string> Keywords { get; } =
        SearchValues.Create(
            [
                .. Lists["notices"]
                    .Concat(Lists["terms"])
                    .Concat(Lists["termsWithClock"])
                    .Select(phrase => phrase.Split(' ').MaxBy(word => word.Length)!),
            ],
            StringComparison.OrdinalIgnoreCase
        );
}
