using AngleSharp.Html.Parser;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Localization;

public sealed class FieldErrorTests
{
    private const string Page = """
        <p role="alert">Too &lt;long&gt;</p>
        <form method="post" action="/a"><input type="hidden" name="id" value="1"><input id="other" name="name"></form>
        <form method="post" action="/a"><input type="hidden" name="id" value="2">
        <details><label>Name <input id="name" name="name"></label></details>
        <label>Days <input id="days" name="days" data-field="trialDays"></label>
        <fieldset data-field="menu"><legend>Menu</legend><ol>
        <li><input id="first" name="menu.name"></li>
        <li><input id="second" name="menu.name"><input id="url" name="menu.address"></li></ol></fieldset>
        <textarea>&#10;&#10;&lt;/textarea&gt;</textarea></form>
        """;

    [Theory]
    [InlineData("name", "[open] label > .field-error + #name")]
    [InlineData("tiers[3].trialDays", ".field-error + #days")]
    [InlineData("menu", "fieldset:has(legend + .field-error) #first[aria-describedby=field-error]")]
    [InlineData("menu[1]", ".field-error + #second")]
    [InlineData("menu[1].address", ".field-error + #url")]
    public void The_message_moves_to_its_field_in_the_form_that_was_sent(string field, string selector)
    {
        var error = new FieldError(field, "Too <long>") { Action = "/a", FindSent = _ => "2" };

        var page = new HtmlParser().ParseDocument(error.PlaceIn(Page));

        Assert.Single(page.QuerySelectorAll(selector + "[aria-invalid=true][autofocus]"));
        Assert.Equal("Too <long>", Assert.Single(page.QuerySelectorAll("[role=alert]")).TextContent);
        Assert.Equal("\n</textarea>", page.QuerySelector("textarea")!.TextContent);
    }

    [Theory, InlineData("absent"), InlineData("id")]
    public void A_page_without_the_field_keeps_its_notice(string field) =>
        Assert.Equal(Page, new FieldError(field, "Too <long>").PlaceIn(Page));
}
