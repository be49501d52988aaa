using System.Globalization;
using AngleSharp.Html.Parser;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Planning;

/// <summary>The calendar, as a person without a browser reads it and sends its forms.</summary>
internal sealed class TestCalendar(NewsroomClient person)
{
    public const string Url = "/newsroom/calendar";

    public static string Format(DateOnly day) => day.ToString("O", CultureInfo.InvariantCulture);

    /// <summary>Plans a story, and returns the id of its draft.</summary>
    public async Task<string> AddAsync(string line, DateOnly day, params (string, string)[] fields)
    {
        var next = await person.SubmitAsync(Url, [("line", line), ("plannedDay", Format(day)), .. fields]);
        return next.Split("draft%3A")[1];
    }

    /// <summary>The entries of seven days whose title has some words.</summary>
    public async Task<List<Entry>> ListAsync(DateOnly first, string words, string query = "")
    {
        var page = new HtmlParser().ParseDocument(
            await person.GetPageAsync($"{Url}?view=list&day={Format(first)}{query}")
        );
        Assert.Empty(page.QuerySelectorAll(".calendar > .notice.warn"));
        return
        [
            .. from entry in page.QuerySelectorAll("[data-entry]")
            let title = entry.QuerySelector("a")!.TextContent
            where title.Contains(words)
            select new Entry(
                title,
                entry.GetAttribute("data-kind")!,
                entry.GetAttribute("data-entry")!,
                DateOnly.Parse(entry.Closest("[data-day]")!.GetAttribute("data-day")!, CultureInfo.InvariantCulture),
                entry.QuerySelector("time")?.TextContent
            ),
        ];
    }

    /// <summary>Asks for a move, and confirms it if the calendar asks back. Returns the status and the page.</summary>
    public async Task<(int Status, string Page)> MoveAsync(string key, DateOnly day)
    {
        var asked = await SendMoveAsync(key, day);
        return FindToken(asked.Page) is { } token ? await SendMoveAsync(key, day, token) : asked;
    }

    public Task<(int Status, string Page)> SendMoveAsync(string key, DateOnly day, string token = "") =>
        person.SendFormAsync(Url + "/move", ("entry", key), ("day", Format(day)), ("confirmed", token));

    public static string? FindToken(string page) =>
        new HtmlParser().ParseDocument(page).QuerySelector("[name=confirmed]")?.GetAttribute("value");

    public sealed record Entry(string Title, string Kind, string Key, DateOnly Day, string? Clock);
}
