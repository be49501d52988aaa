using Broadsheet.Newsroom.Layout;
using Broadsheet.Site.Newsletters;

namespace Broadsheet.Newsroom.Newsletters;

/// <summary>Words the time at which a newsletter's digest leaves.</summary>
internal static class DigestScheduleText
{
    public static string DescribeSchedule(this UiText text, NewsletterOptions newsletter) =>
        text[
            "newsletters.schedule." + newsletter.Digest,
            ("hour", text.FormatNumber(newsletter.Hour)),
            ("day", text.Culture.DateTimeFormat.GetDayName(newsletter.Day))
        ];
}
