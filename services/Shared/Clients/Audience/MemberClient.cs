using Broadsheet.Contracts;
using Broadsheet.Site.Members;

namespace Broadsheet.Clients.Audience;

/// <summary>Calls Audience's endpoints for members. Addresses travel in bodies, so that no log has them.</summary>
public sealed class MemberClient(IHttpClientFactory clients, TimeProvider time)
    : ServiceClient(clients, time, nameof(AudienceClient), AudienceClient.Unavailable)
{
    public const string Root = AudienceClient.Root + "/members";

    public Task<Result<MemberOverview>> ReadOverviewAsync() => GetAsync<MemberOverview>(Root, default);

    public Task<Result<MemberList>> ListAsync(MemberQuery query) =>
        PostAsync<MemberList>($"{Root}/list", query, default);

    public Task<Result<AttentionList>> ListAttentionAsync(int skip) =>
        GetAsync<AttentionList>($"{Root}/attention?skip={skip}", default);

    /// <summary>Has Audience compare all subscriptions with Stripe, and check the account's setup.</summary>
    public Task<Problem?> RequestComparisonAsync() => ExecuteAsync(new(HttpMethod.Post, $"{Root}/attention"), default);

    /// <summary>Gives a customer to the account of an address, by default of the one that Stripe has.</summary>
    public Task<Result<MemberReport>> LinkAsync(string customer, string email) =>
        SendAsync<MemberReport>(CreateRemedy("link", customer, email), default);

    public Task<Problem?> CancelAsync(string customer, string subscription) =>
        ExecuteAsync(CreateRemedy("cancel", customer, subscription), default);

    public Task<Problem?> DismissAsync(string customer, string key) =>
        ExecuteAsync(CreateRemedy("dismiss", customer, key), default);

    /// <summary>Moves an account to another address, and tells the old one.</summary>
    public Task<Result<MemberReport>> MoveAsync(string id, string email) =>
        PostAsync<MemberReport>($"{GetPath(id)}/address", JsonContent.Create(email), default);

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

    private static ServiceRequest CreateRemedy(string action, string customer, string value) =>
        new(
            HttpMethod.Post,
            $"{Root}/attention/{action}?customer={Uri.EscapeDataString(customer)}",
            JsonContent.Create(value)
        )
        {
            ExplainedStatuses = [StatusCodes.Status502BadGateway],
        };
}
