using System.Globalization;
using Broadsheet.Audience.Lists;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;

namespace Broadsheet.Audience.Members;

/// <summary>The list that Ghost exports under Members.</summary>
/// <param name="Members">The readable rows, without deleted members.</param>
/// <param name="Rejected">One sentence for each unreadable row.</param>
internal sealed record GhostMemberCsv(List<GhostMember> Members, List<string> Rejected)
{
    private static readonly string[] Columns =
    [
        "email",
        "subscribed_to_emails",
        "complimentary_plan",
        "stripe_customer_id",
    ];

    public static Result<GhostMemberCsv> Read(string text, IReadOnlyList<TierOptions> tiers)
    {
        var rows = ReaderCsv.ReadRows(text, ReaderCsv.FindDelimiter(text)).ToList();
        if (rows.Find(row => row.Cells is null) is { Line: > 0 } broken)
            return new Problem($"Line {broken.Line} has a quotation mark out of place. Export the members again.");
        var header = Array.ConvertAll(rows.FirstOrDefault().Cells ?? [], name => name.ToLowerInvariant());
        if (Columns.Except(header).FirstOrDefault() is { } missing)
            return new Problem(
                $"The first row has no column {missing}. Upload the file that Ghost exports under Members."
            );
        var (list, seen) = (new GhostMemberCsv([], []), new HashSet<string>());
        foreach (var (line, cells) in rows.Skip(1))
        {
            if (cells!.Length == header.Length && GetTime(GetCell("deleted_at")) is not null)
                continue;
            var row =
                cells.Length == header.Length
                    ? ReadRow(line, GetCell, tiers)
                    : new Problem($"it has {cells.Length} cells, but the first row has {header.Length}.");
            if (row.Ok && (!seen.Add(row.Value.Email) || (row.Value.CustomerId is { } id && !seen.Add(id))))
                row = new Problem("an earlier line has the same address or Stripe customer.");
            if (row.Ok)
                list.Members.Add(row.Value);
            else
                list.Rejected.Add($"Line {line}: {row.Problem.Detail}");

            string GetCell(string name) => cells!.ElementAtOrDefault(Array.IndexOf(header, name)) ?? "";
        }
        return list;
    }

    private static Result<GhostMember> ReadRow(long line, Func<string, string> cell, IReadOnlyList<TierOptions> tiers)
    {
        if (ReaderCsv.ParseAddress(cell("email"))?.ToLowerInvariant() is not { } email)
            return new Problem("there is no valid e-mail address.");
        if (
            GetFlag(cell("subscribed_to_emails")) is not { } wantsMail
            || GetFlag(cell("complimentary_plan")) is not { } isFree
        )
            return new Problem("subscribed_to_emails and complimentary_plan must be true, false or empty.");
        if (cell("deleted_at") != "")
            return new Problem("deleted_at must be a time or empty.");
        var customer = cell("stripe_customer_id") is { Length: > 0 } id ? id : null;
        if (customer is not null && !StripeIds.IsCustomer(customer))
            return new Problem("stripe_customer_id must be an id like cus_123, or empty.");
        var isGift = cell("gift_id") != "";
        if (FindTiers(cell("tiers"), tiers) is not { } own)
            return new Problem("the site has no tier of that name. Import Ghost's tiers first.");
        if (own is [] && isFree)
        {
            if (tiers is not [var only])
                return new Problem("name the complimentary member's tier in the column tiers.");
            own = [only.Id];
        }
        return new GhostMember(
            line,
            email,
            wantsMail,
            customer,
            isFree || isGift || customer is null ? own : [],
            isGift && !isFree,
            GetTime(cell("created_at"))
        );
    }

    // Ghost joins names with commas, and a name may have one itself.
    private static List<string>? FindTiers(string cell, IReadOnlyList<TierOptions> tiers)
    {
        var names = Find(cell) is null
            ? cell.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            : [cell];
        var ids = names.Select(Find).OfType<string>().ToList();
        return ids.Count == names.Length ? ids : null;

        string? Find(string name) =>
            tiers.FirstOrDefault(tier => tier.Name.Equals(name, StringComparison.OrdinalIgnoreCase))?.Id;
    }

    private static bool? GetFlag(string cell) => bool.TryParse(cell, out var flag) || cell == "" ? flag : null;

    private static DateTimeOffset? GetTime(string cell) =>
        DateTimeOffset.TryParse(cell, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
            ? time.ToUniversalTime()
            : null;
}
