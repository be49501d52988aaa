using System.Globalization;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Search.Language;
using Broadsheet.Site.Urls;
using Broadsheet.Tests.Unit.Rules;
using Broadsheet.Text;
using Xunit;

namespace Broadsheet.Tests.Unit.Contracts;

/// <summary>Long runs of combining marks are cut, because sorting them takes quadratic time.</summary>
public sealed class StreamSafeTextTests
{
    // Above and below the letter in turn, so that every second one has to move to the front.
    private static string CreateMarks(int count) => string.Concat(Enumerable.Repeat("\u0301\u0316", count / 2));

    [Theory]
    [InlineData(NormalizationForm.FormC)]
    [InlineData(NormalizationForm.FormD)]
    [InlineData(NormalizationForm.FormKC)]
    [InlineData(NormalizationForm.FormKD)]
    public void A_run_of_combining_marks_is_cut_after_thirty(NormalizationForm form)
    {
        var text = StreamSafeText.Normalise($"before q{CreateMarks(10_000)} behind", form);
        Assert.Equal($"before q{CreateMarks(StreamSafeText.MaxMarks)} behind".Normalize(form), text);
    }

    [Fact]
    public void Long_runs_of_combining_marks_are_cut_at_any_position()
    {
        for (var start = 0; start < 40; start++)
            Assert.Equal(
                new string('x', start) + new string('\u0316', 30) + "y",
                StreamSafeText.Normalise(
                    new string('x', start) + new string('\u0316', 31 + start) + "y",
                    NormalizationForm.FormD
                )
            );
    }

    [Theory]
    // U+1D165 MUSICAL SYMBOL COMBINING STEM, two characters each.
    [InlineData("\U0001D165", NormalizationForm.FormC)]
    // U+FF9E HALFWIDTH KATAKANA VOICED SOUND MARK is a letter until it is decomposed.
    [InlineData("\uFF9E", NormalizationForm.FormKD)]
    public void Combining_marks_outside_the_common_blocks_are_counted_too(string mark, NormalizationForm form)
    {
        var thirty = string.Concat(Enumerable.Repeat(mark, 30));
        Assert.Equal(("x" + thirty).Normalize(form), StreamSafeText.Normalise("x" + thirty + thirty, form));
    }

    [Fact]
    public void Characters_that_decompose_into_marks_only_count_as_marks()
    {
        for (var value = 0x80; value <= 0x10FFFF; value++)
        {
            // Invalid characters cannot be normalised. They are removed before.
            if (
                !Rune.IsValid(value)
                || StreamSafeText.IsMark(new Rune(value))
                || Rune.GetUnicodeCategory(new Rune(value)) == UnicodeCategory.OtherNotAssigned
            )
                continue;
            var parts = new Rune(value).ToString().Normalize(NormalizationForm.FormKD).EnumerateRunes();
            Assert.False(parts.All(StreamSafeText.IsMark), $"U+{value:X4}");
        }
    }

    [Theory]
    [InlineData("Đặng Thị Hằng, “Ngày mai”")]
    [InlineData("قَالَ الشَّيْخُ إِنَّهُ سَيَعُودُ")]
    [InlineData("श्री क्षेत्रज्ञ की रिपोर्ट")]
    [InlineData("བསྒྲུབས་པའི་རྗེས་སུ")]
    [InlineData("שָׁלוֹם עֲלֵיכֶם")]
    [InlineData("👩‍👩‍👧‍👦 and 🏳️‍🌈")]
    public void Words_of_real_languages_are_normalised_but_never_cut(string text) =>
        Assert.Equal(text.Normalize(NormalizationForm.FormC), StreamSafeText.Normalise(text, NormalizationForm.FormC));

    [Fact]
    public void Lines_slugs_and_indexed_texts_keep_at_most_thirty_marks()
    {
        var text = "q" + CreateMarks(5_000) + " word";
        Assert.Equal(30, PlainText.ToLine(text)!.Length - "q word".Length);
        Assert.Equal(30, HtmlText.CleanText(text).Length - "q word".Length);
        Assert.Equal("q-word", Slug.Create(text));
    }

    // Makes sure that no other code normalises text without this protection.
    [Fact]
    public void Text_is_normalised_in_one_place_only()
    {
        var places = new[] { "services", "gateway", "deploy" }
            .SelectMany(folder =>
                Directory.EnumerateFiles(
                    Path.Combine(ProjectReferenceTests.RepositoryRoot, folder),
                    "*.cs",
                    SearchOption.AllDirectories
                )
            )
            .Where(path => !path.Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj"))
            .Where(path =>
                File.ReadAllText(path) is var code && (code.Contains(".Normalize(") || code.Contains(".TryNormalize("))
            )
            .Select(Path.GetFileName);
        Assert.Equal(["StreamSafeText.cs"], places);
    }
}
