using System.Globalization;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Views;

namespace Broadsheet.Rendering.Models;

/// <summary>A time, in the page's language and calendar.</summary>
internal sealed class TimeModel(DateTimeOffset instant, UiStrings strings)
{
    /// <summary>A <c>time</c> element with the day. The site's script shows a recent one as “2 hours ago”.</summary>
    public SafeHtml Relative => TimeElement.Render(instant, strings, exact: false);

    /// <summary>A <c>time</c> element with day and time. The script shows it in the reader's time zone.</summary>
    public SafeHtml Exact => TimeElement.Render(instant, strings, exact: true);

    /// <summary>A <c>time</c> element with the time of day.</summary>
    public SafeHtml Clock => TimeElement.RenderClock(instant, strings);

    /// <summary>The day as plain text. Printing the time itself gives the same.</summary>
    public string Day => strings.FormatDay(instant);

    /// <summary>ISO 8601 in the publication's time zone, by which a list can be sorted.</summary>
    public string Iso =>
        TimeZoneInfo
            .ConvertTime(instant, strings.Zone)
            .ToString("yyyy-MM-dd'T'HH:mm:sszzz", CultureInfo.InvariantCulture);

    public override string ToString() => Day;
}
