using System.Text;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Themes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Themes;

public static class TestTheme
{
    /// <summary>A theme that replaces the footer.</summary>
    public static byte[] Zip(string footer) =>
        ThemeZip.Write(
            new Dictionary<string, byte[]>
            {
                ["harbour/theme.json"] =
                    """
            {"name":"Harbour","version":"1","contract":1,"text":{"en":{"hello":"Ahoy"},"fa":{"hello":"درود"}},
             "settings":{"motto":{"type":"text","label":"Motto"},"badge":{"type":"picture","label":"Badge"},
               "rule":{"type":"colour","label":"Rule","default":"#123456"}}}
            """u8.ToArray(),
                ["harbour/partials/footer.liquid"] = Encoding.UTF8.GetBytes($"<footer>{footer}</footer>"),
                ["harbour/assets/theme.css"] = "body > footer { border-top: 3px solid var(--theme-rule) }"u8.ToArray(),
                ["harbour/assets/theme.js"] = "document.body.dataset.script = 'ran';"u8.ToArray(),
                ["harbour/assets/wave é.svg"] = Svg,
            }
        );

    public static byte[] Svg { get; } =
        """<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 9 3"><path d="M0 3 3 0l6 3z"/></svg>"""u8.ToArray();

    public static async Task<string> ActivateAsync(TestSite site, string footer)
    {
        var upload = await ApiCall.SendAsync(site, "POST /api/site/themes", Zip(footer));
        Assert.True(upload.Status == 201, upload.Text);
        Assert.Equal(200, (await ApiCall.SendAsync(site, $"POST /api/site/themes/{upload["id"]}/activate")).Status);
        return upload["id"]!;
    }
}
