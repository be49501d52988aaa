using System.Globalization;
using Broadsheet.Audience.Lists;
using Broadsheet.Audience.Readers;
using Broadsheet.Contracts;
using Broadsheet.Site.Members;

namespace Broadsheet.Audience.Members;

/// <summary>The list that Ghost exports under Members, or a <see cref="MemberExport"/>, which extends it.</summary>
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
            return new Problem(
                $"Line {broken.Line} has a quotation mark out of place. Export the members again."
            ).WithCode("badLine", ("line", broken.Line));
        // A spreadsheet may put a title or its separator above the header.
        rows.RemoveRange(
            0,
            Math.Max(0, rows.FindIndex(row => row.Cells!.Contains("email", StringComparer.OrdinalIgnoreCase)))
        );
        var header = Array.ConvertAll(rows.FirstOrDefault().Cells ?? [], name => name.ToLowerInvariant());
        if (Columns.Except(header).FirstOrDefault() is { } missing)
            return new Problem(
                $"The first row has no column {missing}. Upload the file that Ghost or Broadsheet exports."
            ).WithCode("member.column", ("column", missing));
        var (list, seen) = (new GhostMemberCsv([], []), new HashSet<string>());
        foreach (var (line, cells) in rows.Skip(1))
        {
            if (cells!.Length == header.Length && GetTime(GetCell("deleted_at")) is not null)
                continue;
            var row =
                cells.Length == header.Length
                    ? ReadRow(line, GetCell, tiers)
                    : new Problem($"it has {cells.Length} cells, but the first row has {header.Length}.");
            if (row.Ok && (!seen.Add(row.Value.Email) || !row.Value.Customers.All(seen.Add)))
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
        var customers = SplitWords($"{cell("stripe_customer_id")} {cell("other_stripe_customer_ids")}");
        if (!customers.All(StripeIds.IsCustomer))
            return new Problem("stripe_customer_id must be an id like cus_123, or empty.");
        var isGift = cell("gift_id") != "";
        var isOwnExport = cell("grants") != "";
        var grants = isOwnExport
            ? ReadGrants(cell("grants"), tiers)
            : DeriveGrants(cell("tiers"), isFree, isPaid: !isFree && !isGift && customers is not [], tiers);
        if (!grants.Ok)
            return grants.Problem;
        var given = grants.Value.FindAll(grant => grant.Origin != GrantOrigin.Stripe);
        var joined = GetTime(cell("created_at"));
        // Lists from elsewhere may all count their rows from 1, so the id alone names nobody.
        var source = cell("id") == "" || joined is null ? null : Secrets.Hash($"{cell("id")} {joined:s}");
        var terms = new ImportedRow(
            source,
            Reader.DeriveId(email),
            given,
            isGift && !isFree,
            grants.Value.Except(given).FirstOrDefault()?.Tier
        );
        return new GhostMember(line, email, wantsMail, customers, terms, joined)
        {
            IsUnexplained = given is not [] && !isFree && !isGift && !isOwnExport,
        };
    }

    private static Result<List<TierGrant>> DeriveGrants(
        string names,
        bool isFree,
        bool isPaid,
        IReadOnlyList<TierOptions> tiers
    )
    {
        if (FindTiers(names, tiers) is not { } own)
            return new Problem("the site has no tier of that name. Import Ghost's tiers first.");
        if (own is [] && isFree)
        {
            if (tiers is not [var only])
                return new Problem("name the complimentary member's tier in the column tiers.");
            own = [only.Id];
        }
        return own.ConvertAll(id => new TierGrant(id, null, isPaid ? GrantOrigin.Stripe : GrantOrigin.Import));
    }

    private static Result<List<TierGrant>> ReadGrants(string cell, IReadOnlyList<TierOptions> tiers)
    {
        var grants = new List<TierGrant>();
        foreach (var word in SplitWords(cell))
        {
            if (
                word.Split('/') is not [var origin, var tier, var end]
                || !Enum.GetNames<GrantOrigin>().Contains(origin)
                || (end != "" && GetTime(end) is null)
            )
                return new Problem("each of its grants must be like Api/supporter/2030-12-31T00:00:00Z.");
            if (!tiers.Any(known => known.Id == tier))
                return new Problem("the site has no tier with the id in its grants. Create the tier first.");
            grants.Add(new(tier, GetTime(end), Enum.Parse<GrantOrigin>(origin)));
        }
        return grants;
    }

    private static string[] SplitWords(string cell) => cell.Split(' ', StringSplitOptions.RemoveEmptyEntries);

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
