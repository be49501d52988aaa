using Broadsheet.Localization;
using Broadsheet.Rendering.Layout;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>
/// The server's dates and digits beside those of the browser, which rewrites times on the same pages.
/// </summary>
public sealed class RegionalDateTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    // The browser gets the second tag. Any other difference is a fault.
    private static readonly Dictionary<string, string> DeliberateTags = new()
    {
        // Without a region, English has the day first, as most of the world writes it.
        ["en"] = "en-001",
        // Without a region, Arabic keeps its own digits.
        ["ar"] = "ar-u-nu-arab",
    };

    // Deliberately, the clock has 24 hours everywhere, and the only calendar beside the Gregorian is the Persian.
    private const string Format = """
        ([tag, times]) => {
          const usual = new Intl.DateTimeFormat(tag).resolvedOptions().calendar;
          const options = { timeZone: 'UTC', hourCycle: 'h23', calendar: usual === 'persian' ? usual : 'gregory' };
          const day = new Intl.DateTimeFormat(tag, { ...options, dateStyle: 'long' });
          const clock = new Intl.DateTimeFormat(tag, { ...options, timeStyle: 'short' });
          return [
            new Intl.NumberFormat(tag, { useGrouping: false }).format(1234567890),
            ...times.flatMap(time => [day.format(new Date(time)), clock.format(new Date(time))]),
          ];
        }
        """;

    [Fact]
    public async Task Dates_and_digits_are_those_of_Chromium_in_every_shipped_language_and_region()
    {
        var page = await browser.OpenAsync("/");
        var times = Enumerable
            .Range(1, 12)
            .Select(month => new DateTimeOffset(2026, month, (2 * month) - 1, (2 * month) - 2, month, 0, TimeSpan.Zero))
            .ToList();
        var tags = RegionalFormats.ListLocales().Where(tag => UiStrings.Languages.Contains(tag.Split('-')[0])).ToList();
        var differences = new List<string>();

        foreach (var tag in tags)
        {
            var strings = new UiStrings(TextLibrary.BuiltIn.Open(TextSet.Readers, tag));
            var ours = times
                .SelectMany(time => new[] { strings.FormatDay(time), strings.FormatClock(time) })
                .Prepend(strings.FormatNumber(1234567890));
            object[] arguments =
            [
                DeliberateTags.GetValueOrDefault(tag, tag),
                times.Select(time => $"{time:O}").ToArray(),
            ];
            var theirs = await page.EvaluateAsync<string[]>(Format, arguments);
            // Deliberately, a day has no leading zero. CLDR has one in six regions, such as South Africa.
            theirs = [.. theirs.Select((text, at) => at % 2 == 1 ? text.TrimStart('0') : text)];
            // Deliberately, French writes the first of a month as an ordinal.
            if (tag.Split('-')[0] == "fr")
                theirs[1] = theirs[1].Replace("1 ", "1er ", StringComparison.Ordinal);
            differences.AddRange(
                ours.Zip(theirs).Where(pair => pair.First != pair.Second).Take(1).Select(pair => $"{tag}: {pair}")
            );
        }

        Assert.True(tags.Count > 200, $"Only {tags.Count} locales were compared.");
        Assert.True(differences is [], string.Join('\n', differences));
    }
}
