using System.Globalization;
using System.Text;
using Broadsheet.Audience.Lists;
using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Members;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Members;

/// <summary>Writes all members as CSV: Ghost's columns, and two more with all that those cannot say.</summary>
internal sealed class MemberExport(
    MemberStore members,
    MemberDirectory directory,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int PageSize = 500;
    private const string Header =
        "id,email,subscribed_to_emails,complimentary_plan,stripe_customer_id,created_at,tiers,"
        + "other_stripe_customer_ids,grants\r\n";

    public IResult Respond(CancellationToken cancellation) =>
        Results.Stream(body => WriteAsync(body, cancellation), "text/csv; charset=utf-8", "members.csv");

    public async Task WriteAsync(Stream body, CancellationToken cancellation)
    {
        await body.WriteAsync(Encoding.UTF8.GetBytes(Header), cancellation);
        await foreach (var page in members.ScanAsync(cancellation).Chunk(PageSize))
        {
            var rows = (await directory.JoinReadersAsync(page)).Select(pair => WriteRow(pair.Member, pair.Reader));
            await body.WriteAsync(Encoding.UTF8.GetBytes(string.Concat(rows)), cancellation);
        }
    }

    private static string? FormatTime(DateTimeOffset? moment) =>
        moment?.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.FFFZ", CultureInfo.InvariantCulture);

    private string WriteRow(Member member, Reader reader)
    {
        var grants = member.ListGrants(time.Now());
        var names = string.Join(',', member.ListTiers(time.Now()).Select(id => site.Value.FindTier(id)?.Name ?? id));
        // Ghost reads one customer, which should be the one that pays.
        var payer = member.FindMembership(time.Now())?.Customer ?? member.CustomerId;
        string?[] cells =
        [
            member.Id,
            ReaderCsv.Defuse(reader.Email!),
            reader.Gets(null) ? "true" : "false",
            grants.Exists(grant => grant.Origin != GrantOrigin.Stripe) ? "true" : "false",
            payer,
            FormatTime(member.Joined),
            '"' + ReaderCsv.Defuse(names.Trim()).Replace("\"", "\"\"", StringComparison.Ordinal) + '"',
            string.Join(' ', member.ListCustomers().Where(id => id != payer)),
            string.Join(' ', grants.Select(grant => $"{grant.Origin}/{grant.Tier}/{FormatTime(grant.End)}")),
        ];
        return string.Join(',', cells) + "\r\n";
    }
}
