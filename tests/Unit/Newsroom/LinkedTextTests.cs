using Broadsheet.Newsroom.Mail.Pages;
using Xunit;

namespace Broadsheet.Tests.Unit.Newsroom;

public sealed class LinkedTextTests
{
    [Theory]
    [InlineData("Open:\nhttp://localhost:8080/join?token=a_b-\n", "http://localhost:8080/join?token=a_b-")]
    [InlineData("(https://a.example/x), <https://b.example/>.", "https://a.example/x", "https://b.example/")]
    [InlineData("https://a.example/\"onclick=x", "https://a.example/")]
    [InlineData("javascript:alert(1) data:text/html,x https://")]
    public void Only_web_URLs_become_links_and_no_text_is_lost(string text, params string[] links)
    {
        var parts = LinkedText.Split(text).ToList();
        Assert.Equal(links, parts.Where(part => part.IsLink).Select(part => part.Text));
        Assert.Equal(text, string.Concat(parts.Select(part => part.Text)));
    }
}
