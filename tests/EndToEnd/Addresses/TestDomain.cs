using Broadsheet.Tests.EndToEnd.Shapes;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Addresses;

/// <summary>Gives a site host names. One below <c>localhost</c> also answers requests to 127.0.0.1.</summary>
public static class TestDomain
{
    public static string UseDomain(this OneProcessSite site, string name) =>
        site.Settings["Site__Address"] = $"http://{name}.localhost";

    public static Task RestartAtAsync(this OneProcessSite site, string name)
    {
        site.UseDomain(name);
        return site.RestartAsync();
    }

    public static async Task<string?> ReadRoleAsync(this TestSite site) =>
        (await SendAsync(site, "GET /api/site/address"))["role"];
}
