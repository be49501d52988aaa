using System.Collections.Frozen;
using System.Text;
using Broadsheet.Search.Indexing;
using Lucene.Net.Analysis;
using Lucene.Net.Analysis.Ar;
using Lucene.Net.Analysis.Bg;
using Lucene.Net.Analysis.Ca;
using Lucene.Net.Analysis.CharFilters;
using Lucene.Net.Analysis.Cjk;
using Lucene.Net.Analysis.Ckb;
using Lucene.Net.Analysis.Core;
using Lucene.Net.Analysis.Cz;
using Lucene.Net.Analysis.Da;
using Lucene.Net.Analysis.De;
using Lucene.Net.Analysis.El;
using Lucene.Net.Analysis.En;
using Lucene.Net.Analysis.Es;
using Lucene.Net.Analysis.Eu;
using Lucene.Net.Analysis.Fa;
using Lucene.Net.Analysis.Fi;
using Lucene.Net.Analysis.Fr;
using Lucene.Net.Analysis.Ga;
using Lucene.Net.Analysis.Gl;
using Lucene.Net.Analysis.Hi;
using Lucene.Net.Analysis.Hu;
using Lucene.Net.Analysis.Hy;
using Lucene.Net.Analysis.Id;
using Lucene.Net.Analysis.It;
using Lucene.Net.Analysis.Lv;
using Lucene.Net.Analysis.Miscellaneous;
using Lucene.Net.Analysis.Nl;
using Lucene.Net.Analysis.No;
using Lucene.Net.Analysis.Pt;
using Lucene.Net.Analysis.Ro;
using Lucene.Net.Analysis.Ru;
using Lucene.Net.Analysis.Snowball;
using Lucene.Net.Analysis.Standard;
using Lucene.Net.Analysis.Sv;
using Lucene.Net.Analysis.TokenAttributes;
using Lucene.Net.Analysis.Tr;
using Lucene.Net.Analysis.Util;
using Lucene.Net.Tartarus.Snowball.Ext;
using Lucene.Net.Util;

namespace Broadsheet.Search.Language;

/// <summary>
/// Splits text into index terms. Each article is analysed twice: by the rules of its language (stems, without stop
/// words), and word by word (<see cref="AnalyzeExact"/>). The exact words serve phrases, names and languages without
/// rules, such as Hebrew.
/// </summary>
internal static class TextAnalyzer
{
    /// <summary>
    /// Raise this whenever the same text gives other terms, or an article other fields. Indexes of another version are
    /// rebuilt.
    /// </summary>
    public const int Version = 14;

    /// <summary>The language of text without rules of its own.</summary>
    public const string OtherLanguage = "other";

    private const LuceneVersion Release = LuceneVersion.LUCENE_48;

    // Serbian is written in two alphabets. A word in one finds the same word in the other.
    private static readonly Lazy<NormalizeCharMap> SerbianLetters = new(() =>
    {
        var letters = new NormalizeCharMap.Builder();
        var latin = "a b v g d đ e ž z i j k l lj m n nj o p r s t ć u f h c č dž š".Split(' ');
        foreach (var (index, cyrillic) in "абвгдђежзијклљмнњопрстћуфхцчџш".Index())
        {
            letters.Add(cyrillic.ToString(), latin[index]);
            letters.Add(char.ToUpperInvariant(cyrillic).ToString(), latin[index]);
        }
        return letters.Build();
    });

    // Created for the first article of a language, because stop lists and stemmers take memory.
    private static readonly FrozenDictionary<string, Lazy<Analyzer>> ByLanguage = new Dictionary<string, Func<Analyzer>>
    {
        ["ar"] = () => new ArabicAnalyzer(Release),
        ["bg"] = () => new BulgarianAnalyzer(Release),
        ["bs"] = () => CreateEndingAnalyzer(EndingRules.SouthSlavic),
        ["ca"] = () => new CatalanAnalyzer(Release),
        ["ckb"] = () => new SoraniAnalyzer(Release),
        ["cs"] = () => new CzechAnalyzer(Release),
        ["da"] = () => new DanishAnalyzer(Release),
        ["de"] = () => new GermanAnalyzer(Release),
        ["el"] = () => new GreekAnalyzer(Release),
        ["en"] = CreateEnglishAnalyzer,
        ["es"] = () => new SpanishAnalyzer(Release),
        ["et"] = () => CreateEndingAnalyzer(EndingRules.Estonian),
        ["eu"] = () => new BasqueAnalyzer(Release),
        ["fa"] = () => new PersianAnalyzer(Release),
        ["fi"] = () => new FinnishAnalyzer(Release),
        ["fr"] = () => new FrenchAnalyzer(Release),
        ["ga"] = () => new IrishAnalyzer(Release),
        ["gl"] = () => new GalicianAnalyzer(Release),
        ["hi"] = () => new HindiAnalyzer(Release),
        ["hr"] = () => CreateEndingAnalyzer(EndingRules.SouthSlavic),
        ["hu"] = () => new HungarianAnalyzer(Release),
        ["hy"] = () => new ArmenianAnalyzer(Release),
        ["id"] = () => new IndonesianAnalyzer(Release),
        ["it"] = () => new ItalianAnalyzer(Release),
        ["ja"] = CreateBigramAnalyzer,
        ["ko"] = CreateBigramAnalyzer,
        ["lt"] = () => CreateEndingAnalyzer(EndingRules.Lithuanian),
        ["lv"] = () => new LatvianAnalyzer(Release),
        ["nb"] = () => new NorwegianAnalyzer(Release),
        ["nl"] = () => new DutchAnalyzer(Release),
        ["nn"] = () => new NorwegianAnalyzer(Release),
        ["no"] = () => new NorwegianAnalyzer(Release),
        ["pl"] = () => CreateEndingAnalyzer(EndingRules.Polish),
        ["pt"] = () => new PortugueseAnalyzer(Release),
        ["ro"] = () => new RomanianAnalyzer(Release),
        ["ru"] = () => new RussianAnalyzer(Release),
        ["sk"] = () => CreateEndingAnalyzer(EndingRules.Slovak),
        ["sl"] = () => CreateEndingAnalyzer(EndingRules.SouthSlavic),
        ["sr"] = () => CreateEndingAnalyzer(EndingRules.SouthSlavic, SerbianLetters),
        ["sv"] = () => new SwedishAnalyzer(Release),
        ["tr"] = CreateTurkishAnalyzer,
        ["uk"] = () => CreateEndingAnalyzer(EndingRules.Ukrainian),
        ["zh"] = CreateBigramAnalyzer,
    }.ToFrozenDictionary(pair => pair.Key, pair => new Lazy<Analyzer>(() => new FieldAnalyzer(pair.Value())));

    private static readonly Analyzer ExactAnalyzer = Analyzer.NewAnonymous(
        (_, reader) => CreateExactComponents(reader)
    );

    private static readonly Analyzer FallbackAnalyzer = new FieldAnalyzer(ExactAnalyzer);

    private static readonly Analyzer Splitter = new FieldAnalyzer(
        Analyzer.NewAnonymous(
            (_, reader) =>
            {
                var words = new StandardTokenizer(Release, reader);
                return new TokenStreamComponents(
                    words,
                    new SoutheastAsianPairFilter(new CJKBigramFilter(new CJKWidthFilter(words)))
                );
            }
        )
    );

    /// <summary>All values of <see cref="LanguageOf"/>, in ordinal order.</summary>
    public static IReadOnlyList<string> AllLanguages { get; } =
    [.. ByLanguage.Keys.Append(OtherLanguage).Order(StringComparer.Ordinal)];

    /// <summary>
    /// The language whose rules apply to a BCP 47 tag: its primary subtag, or <see cref="OtherLanguage"/>.
    /// </summary>
    public static string LanguageOf(string tag)
    {
        var primary = tag.Split('-', '_')[0].ToLowerInvariant();
        return ByLanguage.ContainsKey(primary) ? primary : OtherLanguage;
    }

    /// <summary>The analyser that indexes articles of a language.</summary>
    public static Analyzer GetAnalyzer(string language) =>
        ByLanguage.TryGetValue(language, out var rules) ? rules.Value : FallbackAnalyzer;

    /// <summary>The terms of a text by the rules of a language.</summary>
    public static List<TextToken> Analyze(string language, string text) =>
        ReadTokens(GetAnalyzer(language), IndexFields.Text, text);

    /// <summary>The exact words of a text. Case, accents, width and variants of Arabic letters are ignored.</summary>
    public static List<TextToken> AnalyzeExact(string text) => ReadTokens(FallbackAnalyzer, IndexFields.Exact, text);

    /// <summary>The terms of a text that are among <paramref name="sought"/>.</summary>
    public static List<TextToken> Analyze(string language, string text, IEnumerable<TextToken> sought) =>
        ReadTokens(GetAnalyzer(language), IndexFields.Text, text, sought);

    /// <summary>The exact words of a text that are among <paramref name="sought"/>.</summary>
    public static List<TextToken> AnalyzeExact(string text, IEnumerable<TextToken> sought) =>
        ReadTokens(FallbackAnalyzer, IndexFields.Exact, text, sought);

    /// <summary>
    /// The forms of a word in a language: as typed and, if different, without accents or stacked prefixes. Empty for a
    /// stop word.
    /// </summary>
    public static List<List<TextToken>> GetWordForms(string language, string word)
    {
        var forms = Analyze(language, word);
        if (forms.Count == 0)
            return [];
        if (
            language == "ar"
            && AnalyzeExact(word) is [var whole]
            && ArabicPrefixes.FindStem(language, whole) is { } stem
        )
            return [forms, [stem]];
        return
            AnalyzeExact(word) is [var exact]
            && Analyze(language, exact.Term) is { Count: > 0 } unaccented
            && !HaveSameTerms(unaccented, forms)
            ? [forms, unaccented]
            : [forms];
    }

    /// <summary>
    /// Whether all letters and digits are ASCII. Other punctuation and symbols are allowed, because they only separate
    /// words.
    /// </summary>
    public static bool HasOnlyAsciiLetters(string text) =>
        Ascii.IsValid(text)
        || text.All(letter =>
            char.IsAscii(letter) || char.IsPunctuation(letter) || char.IsSymbol(letter) || char.IsWhiteSpace(letter)
        );

    /// <summary>
    /// The words of a query, before analysis. Scripts without spaces are split into pairs of neighbouring characters.
    /// </summary>
    public static List<string> SplitWords(string text) =>
        ReadTokens(Splitter, IndexFields.Text, text).ConvertAll(token => token.Term);

    // Chinese, Japanese and Korean are indexed as overlapping pairs of characters. That needs no dictionary and misses
    // nothing.
    private static CJKAnalyzer CreateBigramAnalyzer() => new(Release, CharArraySet.Empty);

    private static Analyzer CreateEndingAnalyzer(EndingRules rules, Lazy<NormalizeCharMap>? letters = null) =>
        Analyzer.NewAnonymous(
            (_, reader) =>
            {
                var words = new StandardTokenizer(Release, reader);
                TokenStream terms = new LowerCaseFilter(Release, new ASCIIFoldingFilter(words));
                return new TokenStreamComponents(words, new EndingFilter(terms, rules));
            },
            (_, reader) => letters is null ? reader : new MappingCharFilter(letters.Value, reader)
        );

    private static Analyzer CreateEnglishAnalyzer()
    {
        var stopWords = EnglishStopWords();
        // Porter takes it for the plural of "new", which would then find the whole section News.
        var unstemmed = StopFilter.MakeStopSet(Release, "news");
        return Analyzer.NewAnonymous(
            (_, reader) =>
            {
                var words = new StandardTokenizer(Release, reader);
                TokenStream terms = new LowerCaseFilter(Release, new EnglishPossessiveFilter(Release, words));
                terms = new EnglishSpellingFilter(new StopFilter(Release, terms, stopWords));
                terms = new SetKeywordMarkerFilter(terms, unstemmed);
                return new TokenStreamComponents(words, new PorterStemFilter(terms));
            }
        );
    }

    // Stop words of the Snowball project, as for other languages. Lucene's own English list lacks "what" and "about".
    private static CharArraySet EnglishStopWords()
    {
        using var list = IOUtils.GetDecodingReader(typeof(SnowballFilter), "english_stop.txt", Encoding.UTF8);
        return WordlistLoader.GetSnowballWordSet(list, Release);
    }

    // The stemmer takes the m of deprem (earthquake) for an ending, but not that of depremler (earthquakes) below its
    // plural. A second pass gives both the same stem.
    private static Analyzer CreateTurkishAnalyzer() =>
        Analyzer.NewAnonymous(
            (_, reader) =>
            {
                var words = new StandardTokenizer(Release, reader);
                TokenStream terms = new TurkishLowerCaseFilter(new ApostropheFilter(words));
                terms = new StopFilter(Release, terms, TurkishAnalyzer.DefaultStopSet);
                terms = new SnowballFilter(terms, new TurkishStemmer());
                return new TokenStreamComponents(words, new SnowballFilter(terms, new TurkishStemmer()));
            }
        );

    private static TokenStreamComponents CreateExactComponents(TextReader reader)
    {
        var words = new StandardTokenizer(Release, reader);
        // Accents are removed before lower-casing, so that the Turkish İ becomes a plain i.
        TokenStream terms = new LowerCaseFilter(
            Release,
            new ASCIIFoldingFilter(new SoutheastAsianPairFilter(new CJKWidthFilter(words)))
        );
        return new TokenStreamComponents(words, new PersianNormalizationFilter(new ArabicNormalizationFilter(terms)));
    }

    private static bool HaveSameTerms(List<TextToken> terms, List<TextToken> others) =>
        terms.Select(token => token.Term).SequenceEqual(others.Select(token => token.Term));

    private static List<TextToken> ReadTokens(
        Analyzer analyzer,
        string field,
        string text,
        IEnumerable<TextToken>? sought = null
    )
    {
        var tokens = new List<TextToken>();
        var soughtTerms = sought?.Select(token => token.Term).ToHashSet().GetAlternateLookup<ReadOnlySpan<char>>();
        if (soughtTerms is { Set.Count: 0 })
            return tokens;
        using var stream = analyzer.GetTokenStream(field, new StringReader(text));
        var term = stream.AddAttribute<ICharTermAttribute>();
        var increment = stream.AddAttribute<IPositionIncrementAttribute>();
        var offset = stream.AddAttribute<IOffsetAttribute>();
        stream.Reset();
        for (var position = -1; stream.IncrementToken(); )
        {
            position += increment.PositionIncrement;
            if (soughtTerms is null || soughtTerms.Value.Contains(term.Buffer.AsSpan(0, term.Length)))
                tokens.Add(new TextToken(term.ToString()!, position, offset.StartOffset, offset.EndOffset));
        }
        stream.End();
        return tokens;
    }

    // Uses the exact analyser for the exact field and the rules of the language for all others.
    private sealed class FieldAnalyzer(Analyzer language) : AnalyzerWrapper(PER_FIELD_REUSE_STRATEGY)
    {
        protected override Analyzer GetWrappedAnalyzer(string fieldName) =>
            fieldName == IndexFields.Exact ? ExactAnalyzer : language;

        protected override TokenStreamComponents WrapComponents(string fieldName, TokenStreamComponents components) =>
            fieldName == IndexFields.Exact
                ? components
                : new(components.Tokenizer, new NumberPositionFilter(components.TokenStream));

        protected override TextReader WrapReader(string fieldName, TextReader reader) => new SpellingCharFilter(reader);

        // The gap keeps phrases from matching across headline and text.
        public override int GetPositionIncrementGap(string fieldName) => 100;
    }
}
