using System.Globalization;
using System.Text.Json;
using Broadsheet.Clients.Newsroom;
using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Files;

/// <summary>A planned story that follows up a sample article, and is removed with it.</summary>
/// <param name="Headline">Its working title.</param>
/// <param name="Brief">Its brief.</param>
/// <param name="Days">Number of days from the first start to its planned day.</param>
internal sealed record SamplePlan(string Headline, string Brief, int Days)
{
    public DraftImport ToDraft(Article followed, DateTimeOffset began, TimeZoneInfo zone)
    {
        var content = new
        {
            Headline,
            followed.Section,
            followed.Language,
        };
        var day = TimeZoneInfo.ConvertTime(began, zone).AddDays(Days);
        return new($"{followed.Id}-plan", JsonSerializer.Serialize(content, JsonDefaults.Options), null, began, false)
        {
            Brief = Brief,
            PlannedDay = day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
            FollowedArticleId = followed.Id,
        };
    }
}
