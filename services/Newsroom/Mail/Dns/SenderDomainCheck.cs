using System.Net.NetworkInformation;
using Broadsheet.Mail;
using DnsClient;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Mail.Dns;

/// <summary>Looks up the SPF, DKIM and DMARC records of the sender's domain.</summary>
internal sealed class SenderDomainCheck(Mailer mailer, IOptions<NewsroomOptions> options, TimeProvider time)
{
    private static readonly TimeSpan QueryTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(15);

    /// <summary>False for <c>localhost</c>, which is the domain of a site without a host name.</summary>
    public bool HasDomain => mailer.Domain.Contains('.');

    public async Task<IReadOnlyList<DnsFinding>> RunAsync()
    {
        if (!HasDomain)
            return [];
        using var limit = new CancellationTokenSource(CheckTimeout, time);
        return await Task.WhenAll(
            CheckSpfAsync(limit.Token),
            CheckDkimAsync(limit.Token),
            CheckDmarcAsync(limit.Token)
        );
    }

    private Task<DnsFinding> CheckSpfAsync(CancellationToken cancellation)
    {
        var provider = RelayPreset.FindByHost(mailer.Relay?.Split(':')[0] ?? "");
        return new SpfCheck(name => ListTextsAsync(name, cancellation)).JudgeAsync(mailer.Domain, provider?.SpfInclude);
    }

    private async Task<DnsFinding> CheckDkimAsync(CancellationToken cancellation)
    {
        if (mailer.Dkim is not { } key)
            return new("DKIM", DnsStatus.Skipped, "", []);
        var name = $"{key.Selector}._domainkey.{mailer.Domain}";
        return SenderRecordRules.JudgeDkim(name, await ListTextsAsync(name, cancellation), key.PublicKey);
    }

    // A subdomain without a record has the policy of its organisation's domain (RFC 7489, section 6.6.3).
    private async Task<DnsFinding> CheckDmarcAsync(CancellationToken cancellation)
    {
        DnsFinding? own = null;
        for (var domain = mailer.Domain; domain.Contains('.'); domain = domain.Split('.', 2)[1])
        {
            var name = "_dmarc." + domain;
            var finding = SenderRecordRules.JudgeDmarc(name, await ListTextsAsync(name, cancellation));
            if (finding.Status != DnsStatus.Missing)
                return finding;
            own ??= finding;
        }
        return own!;
    }

    private async Task<IReadOnlyList<string>?> ListTextsAsync(string name, CancellationToken cancellation)
    {
        try
        {
            var response = await CreateClient().QueryAsync(name, QueryType.TXT, cancellationToken: cancellation);
            if (response.HasError && response.Header.ResponseCode != DnsHeaderResponseCode.NotExistentDomain)
                return null;
            // A value of more than 255 characters comes in parts.
            return [.. response.Answers.TxtRecords().Select(record => string.Concat(record.Text))];
        }
        // A name in a record can be one that DNS cannot have.
        catch (ArgumentException)
        {
            return [];
        }
        catch (Exception exception)
            when (exception is DnsResponseException or OperationCanceledException or NetworkInformationException)
        {
            return null;
        }
    }

    private LookupClient CreateClient()
    {
        var settings = options.Value.FindDnsServer() is { } server
            ? new LookupClientOptions(server) { AutoResolveNameServers = false }
            : new LookupClientOptions();
        // An administrator checks again right after changing a record.
        (settings.UseCache, settings.Timeout, settings.Retries) = (false, QueryTimeout, 1);
        return new(settings);
    }
}
