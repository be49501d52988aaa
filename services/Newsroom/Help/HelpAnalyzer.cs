using System.Text.RegularExpressions;
using Lucene.Net.Analysis;
using Lucene.Net.Analysis.Core;
using Lucene.Net.Analysis.En;
using Lucene.Net.Analysis.Miscellaneous;
using Lucene.Net.Analysis.Pattern;
using Lucene.Net.Analysis.Synonym;
using Lucene.Net.Util;

namespace Broadsheet.Newsroom.Help;

/// <summary>
/// Splits English text into terms. A name such as <c>--allow-loss</c> or <c>Mail__DkimKey</c> counts both whole and as
/// its parts, so that it is found by a part, and first by its exact spelling.
/// </summary>
internal sealed partial class HelpAnalyzer : Analyzer
{
    public const LuceneVersion Version = LuceneVersion.LUCENE_48;

    private const WordDelimiterFlags Parts =
        WordDelimiterFlags.PRESERVE_ORIGINAL
        | WordDelimiterFlags.GENERATE_WORD_PARTS
        | WordDelimiterFlags.GENERATE_NUMBER_PARTS
        | WordDelimiterFlags.CATENATE_WORDS
        | WordDelimiterFlags.SPLIT_ON_CASE_CHANGE
        | WordDelimiterFlags.STEM_ENGLISH_POSSESSIVE;

    // The manual has one word for each thing. People also bring those of other products, and American spellings.
    private const string OtherWords = """
        login, log in => sign in
        rollback, undo => rollback, undo, roll back
        backup => backup, back up
        reset => reset, forgot
        ssl => https, tls
        favicon => icon, logo
        color => colour
        colors => colours
        photo, photos => photo, picture
        image, images => image, picture
        """;

    private readonly SynonymMap? synonyms;

    /// <param name="isForQueries">Whether it adds the manual's words for those that people type.</param>
    public HelpAnalyzer(bool isForQueries)
    {
        if (!isForQueries)
            return;
        using var words = new WhitespaceAnalyzer(Version);
        var parser = new SolrSynonymParser(dedup: true, expand: true, words);
        parser.Parse(new StringReader(OtherWords));
        synonyms = parser.Build();
    }

    protected override TokenStreamComponents CreateComponents(string fieldName, TextReader reader)
    {
        var words = new PatternTokenizer(reader, Word(), group: 0);
        TokenStream terms = new LowerCaseFilter(Version, new WordDelimiterFilter(Version, words, Parts, null));
        if (synonyms is not null)
            terms = new SynonymFilter(terms, synonyms, ignoreCase: false);
        terms = new StopFilter(Version, terms, EnglishAnalyzer.DefaultStopSet);
        return new(words, new PorterStemFilter(terms));
    }

    [GeneratedRegex(@"-*[\p{L}\p{N}][\p{L}\p{N}_'-]*", RegexOptions.NonBacktracking)]
    private static partial Regex Word();
}
