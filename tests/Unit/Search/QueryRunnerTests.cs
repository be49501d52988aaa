using Broadsheet.Search.Indexing;
using Broadsheet.Search.Queries;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>Query syntax, matching and ranking.</summary>
public abstract class QueryRunnerTests(Engine engine) : IDisposable
{
    private readonly TestIndex index = new(engine);

    public void Dispose()
    {
        index.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public void A_phrase_matches_word_for_word_including_stop_words()
    {
        index.Add(
            TestIndex.Article("a", "Bridge closed for a week"),
            TestIndex.Article("b", "Bridge closed after a week"),
            TestIndex.Article("c", "Bridge closing for a week"),
            TestIndex.Article("d", "Closed for a week: bridge"),
            TestIndex.Article("e", "Bridge closed", "<p>For a week nothing moved.</p>")
        );
        Assert.Equal("a", index.FindIdsByText("\"Bridge closed for a week\""));
        Assert.Equal("a", index.FindIdsByText("“bridge CLOSED for a week”"));
        Assert.Equal("a", index.FindIdsByText("week \"closed for a week\" -\"closed for a week bridge\""));
        Assert.Equal("b", index.FindIdsByText("closed -\"for a week\""));
    }

    [Fact]
    public void A_quoted_word_is_not_stemmed()
    {
        index.Add(TestIndex.Article("a", "A university"), TestIndex.Article("b", "The universe"));
        Assert.Equal("b", index.FindIdsByText("\"universe\""));
        Assert.Equal("a b", string.Join(' ', index.FindIdsByText("universes").Split(' ').Order()));
    }

    [Fact]
    public void A_unique_word_finds_one_of_two_thousand_similar_articles()
    {
        for (var number = 0; number < 2_000; number++)
            index.Queue(
                TestIndex.Article(
                    $"a{number}",
                    $"Drop {number} of 1e4f77c0",
                    $"<p>Told apart by the word 1e4f77c0n{number}.</p>"
                )
            );
        index.Refresh();
        Assert.Equal("a7", index.FindIdsByText("\"1e4f77c0n7\""));
        Assert.Equal("a1999", index.FindIdsByText("\"1e4f77c0n1999\""));
    }

    [Fact]
    public void Two_words_are_both_required_and_excluded_words_must_be_absent()
    {
        index.Add(
            TestIndex.Article("a", "Rumour about the harbour"),
            TestIndex.Article("b", "Harbour reopens"),
            TestIndex.Article("c", "A rumour")
        );
        Assert.Equal("a", index.FindIdsByText("Rumours harbour"));
        Assert.Equal("b", index.FindIdsByText("harbour -rumour"));
        Assert.Equal("b c", string.Join(' ', index.FindIdsByText("-about").Split(' ').Order()));
        Assert.Equal("", index.FindIdsByText("harbour -harbours"));
    }

    [Fact]
    public void A_long_question_still_finds_its_article()
    {
        index.Add(
            TestIndex.Article("a", "Mayor of Oster resigns"),
            TestIndex.Article("b", "Mayor of Oster opens a bridge"),
            TestIndex.Article("c", "Bread prices rise")
        );
        Assert.StartsWith("a", index.FindIdsByText("why did the mayor of oster resign yesterday"));
        Assert.DoesNotContain("c", index.FindIdsByText("why did the mayor of oster resign yesterday"));
        // Sorted by time, partial matches would not be ranked last, so they are left out.
        Assert.Equal("a", index.FindIds("q=mayor+oster+resigns&sort=newest"));
    }

    [Fact]
    public void Partial_matches_are_omitted_when_full_matches_fill_a_page()
    {
        for (var number = 0; number < SearchRequest.PageSize; number++)
            index.Queue(TestIndex.Article($"all{number}", "Harbour bridge reopens"));
        index.Add(
            TestIndex.Article("some", "Harbour bridge burns") with
            {
                Section = ["Sport"],
                Path = "/sport/2026/05/03/some",
            }
        );
        Assert.Equal(SearchRequest.PageSize, index.Query("q=harbour+bridge+reopens").Total);
        // A filter never widens the search.
        Assert.Equal(0, index.Query("q=harbour+bridge+reopens&section=sport").Total);
    }

    [Fact]
    public void A_match_in_the_headline_ranks_before_one_in_the_text()
    {
        index.Add(
            TestIndex.Article("text", "Council meets", "<p>Farrow was named.</p>"),
            TestIndex.Article("headline", "Farrow meets", "<p>The council was named.</p>")
        );
        Assert.Equal("headline text", index.FindIdsByText("farrow"));
    }

    [Theory]
    [InlineData("en")]
    [InlineData("fa")]
    [InlineData("he")]
    public void Tables_of_numbers_do_not_lower_the_rank_of_an_article(string language)
    {
        var table = string.Join(' ', Enumerable.Range(1_000, 300).Select(number => $"{number},5"));
        index.Add(
            TestIndex.Article("a", body: $"<p>Zanzibar and Zanzibar. {table}</p>", language: language),
            TestIndex.Article(
                "b",
                body: "<p>Zanzibar with its harbour, its old town and an island.</p>",
                language: language
            )
        );
        Assert.Equal("a b", index.FindIdsByText("zanzibar"));
        // The numbers are still searchable, at any position, alone or with words.
        Assert.Equal("a", index.FindIdsByText("1000,5"));
        Assert.Equal("a", index.FindIdsByText("zanzibar 1299,5"));
        Assert.Equal("a", index.FindIdsByText("\"zanzibar 1000,5 1001,5\""));
        Assert.Equal("c", index.Add(TestIndex.Article("c", "2026", "<p>2027</p>", language)).FindIdsByText("2027"));
    }

    [Fact]
    public void Adjacent_words_rank_before_separate_ones()
    {
        index.Add(
            TestIndex.Article(
                "apart",
                "Report",
                "<p>A house was painted. The fence is white and the garden is long.</p>"
            ),
            TestIndex.Article(
                "near",
                "Report",
                "<p>The white house was painted. A fence is round it and the garden is long.</p>"
            )
        );
        Assert.Equal("near apart", index.FindIdsByText("white house"));
    }

    [Fact]
    public void Every_text_field_of_an_article_is_searchable()
    {
        index.Add(
            TestIndex.Article("a", "Headlineword", "<p>Bodyword</p>") with
            {
                Standfirst = "Standfirstword",
                KeyPoints = ["The first point.", "A pointword."],
                Dateline = "DATELINEWORD, 3 May",
                Topics = ["topicword"],
                Section = ["News", "Sectionword"],
                Path = "/news/sectionword/2026/05/03/a",
                Bylines = [new() { Name = "Mara Bylineword" }],
                Pictures = [new() { Caption = "Captionword" }],
                Videos =
                [
                    new()
                    {
                        Address = "https://example.org/a.mp4",
                        Title = "Titleword",
                        Caption = "Videoword",
                    },
                ],
            }
        );
        foreach (
            var word in new[]
            {
                "headlineword",
                "bodyword",
                "standfirstword",
                "pointword",
                "datelineword",
                "topicword",
                "sectionword",
                "bylineword",
                "captionword",
                "titleword",
                "videoword",
            }
        )
            Assert.Equal("a", index.FindIdsByText(word));
        // Phrases do not match across fields.
        Assert.Equal("", index.FindIdsByText("\"headlineword standfirstword\""));
    }

    [Theory]
    [InlineData("Don’t look back", "don't look")]
    [InlineData("U.S. and E.U. agree", "US EU")]
    [InlineData("US and EU agree", "U.S. E.U.")]
    [InlineData("J.K. Rowling writes", "\"jk rowling\"")]
    [InlineData("It rose by 1.5 to 3.5 at example.org.", "\"1.5 to 3.5\" example.org")]
    [InlineData("A café in São Paulo", "cafe \"sao paulo\"")]
    [InlineData("Co\u00adoper\u00adation grows", "cooperation")]
    [InlineData("Cafe\u0301 closes", "\"café\"")]
    [InlineData("Who is to be or not to be", "to be or not")]
    [InlineData("Who is to be or not to be", "\"to be or not to be\"")]
    [InlineData("Rock &amp; roll lives", "rock & roll")]
    public void Words_are_found_as_readers_type_them(string headline, string query) =>
        Assert.Equal("a", index.Add(TestIndex.Article("a", headline)).FindIdsByText(query));

    [Theory]
    [InlineData("\"")]
    [InlineData("\"\"")]
    [InlineData("-")]
    [InlineData("- -- ---")]
    [InlineData("-\"")]
    [InlineData("-\"\" - \"")]
    [InlineData("&& || ! ( ) { } [ ] ^ ~ * ? : \\ /")]
    [InlineData("😀 👩‍👩‍👧")]
    [InlineData("\u200f\u202e")]
    [InlineData("\0\u0001\ufffe\ufffd")]
    public void A_query_without_words_finds_nothing(string query) =>
        Assert.Equal("", index.Add(TestIndex.Article("a", "Bridge closed")).FindIdsByText(query));

    [Theory]
    [InlineData("\"bridge")]
    [InlineData("bridge\"")]
    [InlineData("\u200fbridge\u202c")]
    [InlineData("bridge AND closed")]
    [InlineData("(bridge) +closed")]
    [InlineData("closed:bridge")]
    [InlineData("id:a", false)]
    [InlineData("bri*", false)]
    [InlineData("/br.*/", false)]
    [InlineData("bridge~ closed^")]
    [InlineData("bridgf~2", false)]
    [InlineData("[a TO z]", false)]
    [InlineData("bridge 😀")]
    public void Special_characters_are_never_query_syntax(string query, bool isFound = true) =>
        Assert.Equal(
            isFound ? "a" : "",
            index.Add(TestIndex.Article("a", "Bridge closed")).FindIds("correct=no&q=" + Uri.EscapeDataString(query))
        );

    [Fact]
    public void The_longest_queries_are_answered()
    {
        index.Add(TestIndex.Article("a", "Bridge closed"), TestIndex.Article("zh", "北京大学", language: "zh"));
        foreach (var clause in new[] { "a ", "\"a\" ", "-a ", "bridge ", "京", "-\"a b\" ", "é", "a-" })
            index.FindIdsByText(string.Concat(Enumerable.Repeat(clause, 400 / clause.Length)));
        Assert.Equal("", index.FindIdsByText(new string('x', 400)));
    }

    [Theory]
    [InlineData("one \"two three\" -four -\"five six\"", "one|\"two three\"|-four|-\"five six\"")]
    [InlineData("state-of-the-art", "state-of-the-art")]
    [InlineData("«deux mots» „zwei Worte“ lone\"", "\"deux mots\"|\"zwei Worte\"|lone\"")]
    [InlineData("--one - two", "-one|two")]
    [InlineData("", "")]
    public void A_query_is_parsed_into_words_phrases_and_exclusions(string query, string clauses) =>
        Assert.Equal(
            clauses,
            string.Join(
                '|',
                QueryClause
                    .Parse(query)
                    .Select(clause =>
                        (clause.IsExcluded ? "-" : "") + (clause.IsPhrase ? $"\"{clause.Text}\"" : clause.Text)
                    )
            )
        );

    [Fact]
    public void Field_lengths_are_encoded_with_an_error_below_a_sixteenth()
    {
        for (var length = 1; length < 1_000_000; length += 1 + length / 50)
            Assert.InRange(
                ArticleSimilarity.DecodeLength(ArticleSimilarity.EncodeLength(length)) / length,
                length < 16 ? 1 : 0.93,
                length < 16 ? 1 : 1.07
            );
        Assert.True(ArticleSimilarity.EncodeLength(int.MaxValue) > ArticleSimilarity.EncodeLength(1_000_000));
    }

    public sealed class OnLucene() : QueryRunnerTests(Engine.Lucene);

    [Trait("level", "all")]
    public sealed class OnOpenSearch() : QueryRunnerTests(Engine.OpenSearch);
}
