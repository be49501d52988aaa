using System.Collections.Frozen;
using Lucene.Net.Analysis;
using Lucene.Net.Analysis.Core;
using Lucene.Net.Analysis.En;
using Lucene.Net.Analysis.TokenAttributes;

namespace Broadsheet.Search.Language;

/// <summary>
/// Gives British and American spellings one form before English words are stemmed: colour and color, organise and
/// organize, theatre and theater. The form itself need not be a word. Irregular plurals become singular.
/// </summary>
internal sealed class EnglishSpellingFilter : TokenFilter
{
    // Hour, tour, rise and wise are spelt alike everywhere.
    private const int ShortestStart = 2;

    // British endings, and what is written for them.
    private static readonly (string British, string Form)[] Endings =
    [
        .. from suffix in new[] { "", "s", "ed", "ing", "ful", "less", "able", "ite", "ites", "hood" }
        select ("our" + suffix, "or" + suffix),
        .. from suffix in new[] { "e", "es", "ed", "er", "ers", "ing", "ation", "ations" }
        from vowel in new[] { "i", "y" }
        select ($"{vowel}s{suffix}", $"{vowel}z{suffix}"),
        ("tre", "ter"),
        ("tres", "ters"),
        ("bre", "ber"),
        ("bres", "bers"),
        ("ogue", "og"),
        ("ogues", "ogs"),
    ];

    // Beginnings of words that everybody spells with -ise. A z would part them from others of their kind, as
    // advertising from advertisement and precise from precision.
    private static readonly FrozenSet<string>.AlternateLookup<ReadOnlySpan<char>> AlwaysWithS = FrozenSet
        .Create(
            """
            adv advert ar bru chem compr comprom conc cru dem desp dev disgu enterpr exc exerc expert franch gu improv
            inc likew merchand no otherw parad po pra prec prem prom ra repr rev superv surm surpr telev treat
            """.Split([' ', '\n'], StringSplitOptions.RemoveEmptyEntries)
        )
        .GetAlternateLookup<ReadOnlySpan<char>>();

    // Plurals without s, or whose singular the stemmer misses.
    private static readonly FrozenDictionary<string, string>.AlternateLookup<ReadOnlySpan<char>> IrregularPlurals =
        new Dictionary<string, string>
        {
            ["analyses"] = "analysis",
            ["children"] = "child",
            ["crises"] = "crisis",
            ["criteria"] = "criterion",
            ["diagnoses"] = "diagnosis",
            ["feet"] = "foot",
            ["geese"] = "goose",
            ["halves"] = "half",
            ["hypotheses"] = "hypothesis",
            ["knives"] = "knife",
            ["men"] = "man",
            ["mice"] = "mouse",
            ["phenomena"] = "phenomenon",
            ["shelves"] = "shelf",
            ["teeth"] = "tooth",
            ["theses"] = "thesis",
            ["thieves"] = "thief",
            ["wives"] = "wife",
            ["wolves"] = "wolf",
            ["women"] = "woman",
        }
            .ToFrozenDictionary()
            .GetAlternateLookup<ReadOnlySpan<char>>();

    // A word is compared only with the endings that have its last letter.
    private static readonly Dictionary<char, (string British, string Form)[]> EndingsByLastLetter = Endings
        .GroupBy(ending => ending.British[^1])
        .ToDictionary(group => group.Key, group => group.ToArray());

    private static readonly Analyzer Dictionary = Analyzer.NewAnonymous(
        (_, reader) =>
        {
            var word = new KeywordTokenizer(reader);
            return new TokenStreamComponents(word, new KStemFilter(word));
        }
    );

    private readonly ICharTermAttribute term;

    public EnglishSpellingFilter(TokenStream words)
        : base(words) => term = AddAttribute<ICharTermAttribute>();

    /// <inheritdoc />
    public override bool IncrementToken()
    {
        if (!m_input.IncrementToken())
            return false;
        var word = term.Buffer.AsSpan(0, term.Length);
        if (IrregularPlurals.TryGetValue(word, out var singular))
        {
            term.SetEmpty().Append(singular);
            return true;
        }
        if (word.EndsWith("ses") && IsPluralOfWordInS(word.ToString()))
        {
            term.SetLength(word.Length - "es".Length);
            return true;
        }
        if (word.IsEmpty || !EndingsByLastLetter.TryGetValue(word[^1], out var endings))
            return true;
        foreach (var (british, form) in endings)
            if (word.EndsWith(british))
            {
                var start = word[..^british.Length];
                if (
                    start.Length >= ShortestStart
                    && !(british.StartsWith("is", StringComparison.Ordinal) && AlwaysWithS.Contains(start))
                )
                    term.SetLength(start.Length).Append(form);
                break;
            }
        return true;
    }

    // The stemmer would part bus from buses. Only a dictionary tells those from cases and roses.
    private static bool IsPluralOfWordInS(string word)
    {
        using var stream = Dictionary.GetTokenStream("", word);
        var singular = stream.AddAttribute<ICharTermAttribute>();
        stream.Reset();
        var isPlural = stream.IncrementToken() && singular.ToString() + "es" == word;
        stream.End();
        return isPlural;
    }
}
