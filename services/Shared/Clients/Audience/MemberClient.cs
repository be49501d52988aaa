using Broadsheet.Contracts;
using Broadsheet.Site.Members;

namespace Broadsheet.Clients.Audience;

/// <summary>Calls Audience's endpoints for members. Addresses travel in bodies, so that no log has them.</summary>
public sealed class MemberClient(IHttpClientFactory clients)
    : ServiceClient(clients, nameof(AudienceClient), AudienceClient.Unavailable)
{
    public const string Root = AudienceClient.Root + "/members";

    public Task<Result<MemberOverview>> ReadOverviewAsync() => GetAsync<MemberOverview>(Root, default);

    /// <summary>The newest members whose address has a text.</summary>
    public Task<Result<List<MemberReport>>> SearchAsync(string text) =>
        PostAsync<List<MemberReport>>($"{Root}/search", JsonContent.Create(text), default);

    /// <summary>The account of an address, which is created if there is none.</summary>
    public Task<Result<MemberReport>> AddAsync(string email) =>
        PostAsync<MemberReport>(Root, JsonContent.Create(email), default);

    public Task<Result<MemberReport>> FindAsync(string id) => GetAsync<MemberReport>(GetPath(id), default);

    /// <summary>Adds a grant, or replaces the one with its tier and origin.</summary>
    public Task<Result<MemberReport>> GrantAsync(string id, TierGrant grant) =>
        PostAsync<MemberReport>($"{GetPath(id)}/grants", grant, default);

    public Task<Result<MemberReport>> RevokeAsync(string id, string tier, GrantOrigin origin) =>
        SendAsync<MemberReport>(
            new(HttpMethod.Delete, $"{GetPath(id)}/grants?tier={Uri.EscapeDataString(tier)}&origin={origin}"),
            default
        );

    /// <summary>Cancels the member's subscriptions at Stripe, then erases the reader.</summary>
    public Task<Problem?> EraseAsync(string id) =>
        ExecuteAsync(
            new(HttpMethod.Delete, GetPath(id)) { ExplainedStatuses = [StatusCodes.Status502BadGateway] },
            default
        );

    public Task<Result<MemberImportReport>> ImportAsync(MemberImportOrder order) =>
        PostAsync<MemberImportReport>($"{Root}/import", order, default);

    private static string GetPath(string id) => $"{Root}/{Uri.EscapeDataString(id)}";
}
