using System.Globalization;
using AngleSharp;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Ganss.Xss;

namespace Broadsheet.Text.Html;

/// <summary>
/// Moves the error message of a rendered page under the label of its field, so that no form needs markup for that. A
/// control answers to its <c>name</c>, and any element to its <c>data-field</c>.
/// </summary>
/// <param name="Field">The field's path, such as <c>menu[2].address</c>.</param>
/// <param name="Message">The text of the page's notice.</param>
public sealed record FieldError(string Field, string Message)
{
    private const string Controls = "input:not([type=hidden]), select, textarea";

    /// <summary>The path to which the form was sent. With <see cref="FindSent"/>, it tells forms apart.</summary>
    public string? Action { get; init; }

    /// <summary>Returns the value that was sent under a name.</summary>
    public Func<string, string?> FindSent { get; init; } = _ => null;

    /// <summary>Changes a document or a fragment. If it lacks the field, the notice stays where it is.</summary>
    public string PlaceIn(string html)
    {
        using var page = new HtmlParser().ParseDocument(html);
        var notice = page.QuerySelectorAll("p[role]").FirstOrDefault(one => one.TextContent == Message);
        var form = page.Forms.Where(one => one.Method == "post" && FindTarget(one) is not null).MaxBy(Rank);
        if (notice is null || form is null)
            return html;
        var error = page.CreateElement("span");
        error.Id = notice.GetAttribute("id") ?? "field-error";
        error.ClassName = notice.ClassName + " field-error";
        error.SetAttribute("role", "alert");
        error.TextContent = Message;
        notice.Remove();
        var target = FindTarget(form)!;
        Insert(error, target);
        if ((target.Matches(Controls) ? target : target.QuerySelector(Controls)) is { } control)
            Mark(control, error);
        return page.Doctype is null
            ? page.Body!.ChildNodes.ToHtml(HtmlFormatter.Instance)
            : page.ToHtml(HtmlFormatter.Instance);
    }

    private static void Insert(IElement error, IElement target)
    {
        if (target.Matches("[type=checkbox], [type=radio]"))
            (target.Closest("label") ?? target).Before(error);
        else if (target.Matches(Controls))
            target.Before(error);
        else if (target.FirstElementChild is IHtmlLegendElement legend)
            legend.After(error);
        else
            target.Prepend(error);
    }

    private static void Mark(IElement control, IElement error)
    {
        control.Owner!.QuerySelector("[autofocus]:not(dialog *)")?.RemoveAttribute("autofocus");
        control.SetAttribute("autofocus", "");
        control.SetAttribute("aria-invalid", "true");
        // Inside a label, screen readers get the message with the field's name.
        if (error.Closest("label") is null)
            control.SetAttribute("aria-describedby", $"{error.Id} {control.GetAttribute("aria-describedby")}".Trim());
        foreach (var details in control.Ancestors<IHtmlDetailsElement>())
            details.IsOpen = true;
    }

    private int Rank(IHtmlFormElement form)
    {
        var hidden = form.QuerySelectorAll<IHtmlInputElement>("[type=hidden][name]");
        var differences = hidden.Count(input => input.Value != (FindSent(input.Name!) ?? ""));
        return Uri.UnescapeDataString(form.GetAttribute("action") ?? "") == Action ? 1 - differences : -differences;
    }

    // A form has all rows of a list, or one entry alone. Failing both, the message goes to the setting as a whole.
    private IElement? FindTarget(IHtmlFormElement form)
    {
        var parts = Field.Split('[', ']');
        if (parts is not [var list, var number, var rest, ..])
            return Find(form, Field).FirstOrDefault() ?? Find(form, Field.Split('.')[0]).FirstOrDefault();
        var row = int.TryParse(number, CultureInfo.InvariantCulture, out var index) ? index : 0;
        var whole = Find(form, list).FirstOrDefault();
        if (whole is null)
            return Find(form, rest.TrimStart('.')).FirstOrDefault();
        var entry = whole.QuerySelectorAll("li").ElementAtOrDefault(row) ?? whole;
        return Find(entry, list + rest).FirstOrDefault() ?? entry;
    }

    private static IEnumerable<IElement> Find(IElement parent, string name) =>
        parent
            .QuerySelectorAll(Controls + ", [data-field]")
            .Where(one => one.GetAttribute("name") == name || one.GetAttribute("data-field") == name);
}
