using System.Globalization;
using System.Text.Json.Nodes;
using Broadsheet.Localization;
using Xunit;

namespace Broadsheet.Tests.Unit.Localization;

public sealed class TextCatalogTests
{
    [Fact]
    public void A_missing_text_fails_a_test() =>
        Assert.Throws<KeyNotFoundException>(() => TextLibrary.BuiltIn.Open(TextSet.Newsroom)["no.suchText"]);

    [Fact]
    public void Every_whole_sample_of_CLDR_gets_its_category()
    {
        var all = JsonNode.Parse(typeof(PluralRules).Assembly.GetManifestResourceStream("plurals.json")!)!;
        var samples =
            from language in all["supplemental"]!["plurals-type-cardinal"]!.AsObject()
            from rule in language.Value!.AsObject()
            from sample in rule.Value!.ToString()
                .Split("@decimal")[0]
                .Split("@integer")
                .Skip(1)
                .SelectMany(list => list.Split(',', '~'))
            where sample.Trim().All(char.IsAsciiDigit)
            select (
                Language: language.Key,
                Number: long.Parse(sample, CultureInfo.InvariantCulture),
                Category: rule.Key.Split('-')[^1]
            );

        Assert.True(samples.Count() > 2000);
        Assert.All(samples, sample =>
            Assert.Equal(sample.Category, PluralRules.Select(sample.Language, sample.Number))
        );
    }

    [Theory]
    [InlineData("ar", "لا مقالات|مقال واحد|مقالان|# مقالات|# مقالًا|# مقالًا|# مقال")]
    [InlineData("ru", "# статей|# статья|# статьи|# статьи|# статей|# статья|# статей")]
    [InlineData("fr-CA", "# article|# article|# articles|# articles|# articles|# articles|# articles")]
    public void Counts_get_the_form_of_their_language(string language, string forms)
    {
        var catalog = TextLibrary.BuiltIn.Open(TextSet.Readers, language);
        Assert.All(forms.Split('|').Zip([0, 1, 2, 3, 11, 21, 100]), pair =>
            Assert.EndsWith(
                pair.First.Replace("#", catalog.ConvertDigits($"{pair.Second}")),
                catalog["found", pair.Second]
            )
        );
    }

    [Fact]
    public void A_text_falls_back_from_own_words_to_the_region_the_language_and_English()
    {
        var uploads = new Dictionary<string, LanguagePack>
        {
            ["uk-UA"] = new(new() { ["readers.home"] = "region", ["readers.latest"] = "region" }),
            ["uk"] = new(new() { ["readers.latest"] = "language", ["readers.search"] = "language" }),
        };
        var own = new TextLayer(
            "uk",
            new Dictionary<string, string> { ["home"] = "own", ["newPosts"] = "own {count}" }
        );
        var catalog = new TextLibrary(uploads, [own]).Open(TextSet.Readers, "tlh", "UK-ua");

        Assert.Equal(
            ["own", "region", "language", "own 1"],
            [catalog["home"], catalog["latest"], catalog["search"], catalog["newPosts", 1]]
        );
        // In Ukrainian, 21 takes the singular.
        Assert.Equal("21 articles", catalog["found", 21]);
    }

    [Theory, InlineData("de", "2. Mai"), InlineData("fr", "2 mai")]
    public void A_day_has_a_dot_where_the_language_writes_one(string language, string expected) =>
        Assert.Equal(
            expected,
            TextLibrary
                .BuiltIn.Open(TextSet.Newsroom, language)
                .FormatTime(new(2027, 5, 2, 0, 0, 0, TimeSpan.Zero), "d MMMM")
        );

    [Fact]
    public void Braces_in_a_value_are_not_filled() =>
        Assert.Equal(
            "{total} of 1,200 done",
            TextLibrary.BuiltIn.Open(TextSet.Newsroom)["setup.progress", ("total", 1200), ("done", "{total}")]
        );

    // A missing text is no fault: "broadsheet language check" lists those.
    [Theory, InlineData(TextSet.Readers), InlineData(TextSet.Newsroom), InlineData(TextSet.Ops)]
    public void Every_built_in_text_has_a_known_key_the_English_placeholders_and_all_its_forms(TextSet set)
    {
        var keys = BuiltInTexts.ListKeys(set).ToHashSet();
        foreach (var language in BuiltInTexts.ListLanguages(set))
        {
            var texts = BuiltInTexts.Find(set, language)!.Texts;
            Assert.All(texts, text =>
            {
                var stem = PluralRules.GetStem(text.Key);
                Assert.Contains(stem, keys);
                Assert.NotEmpty(text.Value);
                Assert.Null(TextRules.Check(set, text.Key, text.Value));
                Assert.True(
                    stem == text.Key
                        || PluralRules.ListCategories(language).All(form => texts.ContainsKey($"{stem}_{form}"))
                );
            });
        }
    }
}
