using System.Net;
using Broadsheet.Audience.Account;

namespace Broadsheet.Audience.Comments;

/// <summary>Limits the forms that need no account.</summary>
internal static class FormLimits
{
    private const int PerClient = 5;
    private const int PerSite = 200;

    /// <summary>Counts a form. False if its client or the site has had too many within an hour.</summary>
    public static async Task<bool> AllowsFormAsync(this SignUpLimits limits, IPAddress? client) =>
        await limits.AllowsClientAsync("form", client, PerClient)
        && await limits.TryCountAsync("form site", PerSite, TimeSpan.FromHours(1));
}
