using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Newsroom.Access;

namespace Broadsheet.Newsroom.Planning;

/// <summary>Registers the plans of stories and the calendar.</summary>
internal static class PlanningRegistration
{
    public static void AddPlanning(this WebApplicationBuilder builder)
    {
        builder.Services.AddScoped<StoryPlanner>().AddScoped<CalendarReader>().AddScoped<CalendarMover>();
        builder.Services.AddScoped<CalendarPages>().AddJob<DeadlineWatcher>();
    }

    public static void MapCalendar(this RouteGroupBuilder pages)
    {
        pages.MapGet("/calendar", (CalendarPages calendar) => calendar.Show()).Require(Permissions.Read);
        pages
            .MapPost("/calendar", (IFormCollection form, CalendarPages calendar) => calendar.AddAsync(form))
            .Require(Permissions.Write);
        // A postponement must outlast a full disk.
        pages
            .MapPost("/calendar/move", (IFormCollection form, CalendarPages calendar) => calendar.MoveAsync(form))
            .AllowDiskReserve()
            .Require(Permissions.Write);
    }
}
