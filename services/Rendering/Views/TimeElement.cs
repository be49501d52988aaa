using System.Globalization;
using Broadsheet.Rendering.Layout;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// A <c>time</c> element, for pages and feeds. The script reads its attributes and rewrites its text.
/// </summary>
internal static class TimeElement
{
    /// <summary>
    /// The day, which the script turns into an age; or day and time, which it moves to the reader's zone.
    /// </summary>
    public static SafeHtml Render(DateTimeOffset instant, UiStrings strings, bool exact) =>
        exact
            ? Render(instant, strings, strings.FormatDayAndTime(instant), " data-exact")
            : Render(instant, strings, strings.FormatDay(instant), "");

    /// <summary>A time of day in the publication's zone. The script leaves it as it is.</summary>
    public static SafeHtml RenderClock(DateTimeOffset instant, UiStrings strings) =>
        Render(instant, strings, strings.FormatClock(instant), " data-clock");

    /// <summary>A time of day that the script shows in the reader's zone.</summary>
    public static SafeHtml RenderLocalClock(DateTimeOffset instant, UiStrings strings) =>
        Render(instant, strings, strings.FormatClock(instant), " data-exact");

    private static SafeHtml Render(DateTimeOffset instant, UiStrings strings, string text, string flag)
    {
        var utc = instant.UtcDateTime.ToString("s", CultureInfo.InvariantCulture);
        var language = PageLayout.LangAttributes(strings.Language);
        return SafeHtml.Format($"<time datetime=\"{utc}Z\"{flag}{language}>{text}</time>");
    }
}
