using Broadsheet.Audience.Readers;
using Broadsheet.Clients.Audience;

namespace Broadsheet.Audience.Lists;

/// <summary>Turns the rows of a list into statements about readers. In doubt, it subscribes nobody.</summary>
internal sealed class ListReader
{
    private const int MaxStatusValues = 6;
    private const int MaxShownLength = 60;

    private readonly ReaderCsv csv;
    private readonly ListMapping mapping;
    private readonly string newsletter;
    private readonly DateTimeOffset now;
    private readonly string[] names;
    private readonly List<ColumnRole> roles = [];
    private readonly Dictionary<int, Dictionary<string, ListValue>> values = [];
    private readonly Dictionary<int, TimeColumn> times = [];

    // The column by which the site's own export is recognised; -1 in any other list.
    private readonly int ownSuppression;

    public ListReader(ReaderCsv csv, ListMapping mapping, string newsletter, DateTimeOffset now)
    {
        this.csv = csv;
        this.mapping = mapping;
        this.newsletter = newsletter;
        this.now = now;
        var width = csv
            .Rows.Select(row => Math.Min(row.Cells.Length, ListColumn.MaxShown))
            .Append(csv.Names.Length)
            .Max();
        names = [.. Enumerable.Range(0, width).Select(column => ListVocabulary.Normalise(GetName(column)))];
        ownSuppression = names.Contains("newsletters") ? Array.IndexOf(names, "suppression") : -1;
        FileStatus = mapping.FileStatus ?? ListVocabulary.GuessFile(mapping.FileName);
        for (var column = 0; column < width; column++)
            AddColumn(column);
        if (roles.Count(role => role == ColumnRole.Address) != 1)
        {
            Rejected.Add("Choose exactly one column as the readers' address, and check again.");
            return;
        }
        foreach (var row in csv.Rows)
            AddRow(row.Line, row.Cells);
    }

    /// <summary>Null if nobody has stated it.</summary>
    public RowStatus? FileStatus { get; }

    /// <summary>Whether the file has no status, and a row whose columns say nothing either.</summary>
    public bool NeedsFileStatus { get; private set; }

    /// <summary>By address.</summary>
    public Dictionary<string, ReaderEntry> Entries { get; } = [];

    /// <summary>One sentence for each unreadable row.</summary>
    public List<string> Rejected { get; } = [];

    public int UnclearTimes { get; private set; }

    public List<ListColumn> DescribeColumns() =>
        [
            .. roles
                .Take(ListColumn.MaxShown)
                .Select(
                    (role, column) =>
                        new ListColumn(
                            Shorten(GetName(column)),
                            Shorten(csv.ListCells(column).FirstOrDefault(cell => cell != "") ?? ""),
                            role,
                            ListValues(column)
                        )
                        {
                            IsDoubtful = IsDoubtful(column),
                        }
                ),
        ];

    /// <summary>No list of names is complete, so somebody must say whether these unread columns are consent.</summary>
    public List<string> ListDoubtfulColumns() =>
        [
            .. Enumerable
                .Range(0, roles.Count)
                .Where(IsDoubtful)
                .Select(column => GetName(column) is "" ? $"{column + 1}" : Shorten(GetName(column))),
        ];

    private bool IsDoubtful(int column)
    {
        var isOwn = ownSuppression >= 0 && names[column] == "joined";
        if (roles[column] != ColumnRole.Ignored || mapping.Roles.ContainsKey(column) || isOwn)
            return false;
        var words = csv.ListCells(column).Select(ListVocabulary.Normalise).Distinct().ToList();
        // In any language, a status is one of a few values, or a mark that only some rows have.
        var mayBeStatus = words is not [""] && (words.Count <= MaxStatusValues || words.Contains(""));
        return mayBeStatus
            || words.Exists(word => word is "no" or "false" || ListVocabulary.ReadWord(word) > RowStatus.Subscribed);
    }

    private static string Shorten(string text) => string.Concat(text.EnumerateRunes().Take(MaxShownLength));

    private List<ListValue> ListValues(int column) =>
        values.TryGetValue(column, out var found)
            ? [.. found.Values.OrderBy(value => value.Status == RowStatus.Neutral).Take(ListColumn.MaxShown)]
            : [];

    private string GetName(int column) => csv.Names.ElementAtOrDefault(column) ?? "";

    private void AddColumn(int column)
    {
        var name = names[column];
        var words = csv.ListCells(column).Select(ListVocabulary.Normalise);
        var isOwn = ownSuppression >= 0 && name is "newsletters" or "suppression";
        var guess = isOwn ? ColumnRole.Status : ListVocabulary.GuessRole(name, words);
        var role = mapping.Roles.GetValueOrDefault(
            column,
            csv.AddressColumns.Contains(column) ? ColumnRole.Address : guess
        );
        roles.Add(role);
        if (role > ColumnRole.Status)
            times[column] = new(csv.ListCells(column));
        if (role != ColumnRole.Status)
            return;
        // An unknown column is one of statuses if most of its cells are.
        var isRemark =
            guess == ColumnRole.Status
            && !ListVocabulary.IsStatus(name, words)
            && words.Count(word => ListVocabulary.ReadWord(word) is not null) * 2 <= csv.Rows.Count;
        values[column] = csv.ListCells(column)
            .GroupBy(ListVocabulary.Normalise)
            .ToDictionary(same => same.Key, Describe);

        ListValue Describe(IGrouping<string, string> same)
        {
            var key = $"{column}.{Secrets.Hash(same.Key)}";
            var status = mapping.Values.GetValueOrDefault(key, Guess(same.Key, same.First()));
            return new(key, Shorten(same.First()), same.Count(), status);
        }

        RowStatus Guess(string word, string text)
        {
            if (column == ownSuppression)
                return word == "" ? RowStatus.Neutral : ListVocabulary.ReadWord(word) ?? RowStatus.Unknown;
            if (isOwn)
                return text.TrimStart('\'').Split(' ').Contains(newsletter)
                    ? RowStatus.Subscribed
                    : RowStatus.Unconfirmed;
            return isRemark
                ? ListVocabulary.GuessRemark(word)
                : ListVocabulary.GuessValue(name, word, names.Any(ListVocabulary.IsConsent));
        }
    }

    private void AddRow(long line, string[] cells)
    {
        var email = ReaderCsv.ParseAddress(GetCell(roles.IndexOf(ColumnRole.Address)))?.ToLowerInvariant();
        if (email is null)
        {
            Rejected.Add($"Line {line}: there is no valid e-mail address.");
            return;
        }
        // The export lists no newsletter for a suppressed reader, which is not that reader's no.
        var isMasked = GetCell(ownSuppression) != "";
        var said = roles
            .Select(
                (_, column) =>
                    isMasked && column != ownSuppression ? RowStatus.Neutral : ReadCell(column, GetCell(column))
            )
            .Append(FileStatus ?? RowStatus.Neutral)
            .ToList();
        var status = said.Max();
        NeedsFileStatus |= status == RowStatus.Neutral;
        // An unquoted comma moves the later cells out of their columns.
        var isShifted = csv.Names.Length > 0 && cells.Skip(csv.Names.Length).Any(cell => cell != "");
        var unclear = isShifted ? roles.FindIndex(role => role >= ColumnRole.Status) : said.IndexOf(RowStatus.Unknown);
        if (unclear >= 0 && status <= RowStatus.Unknown)
        {
            Rejected.Add($"Line {line}: the column “{GetName(unclear)}” does not say whether the reader wants mail.");
            return;
        }
        var entry = Entries.GetValueOrDefault(email)
            ?? new(email, []) { ReplacesLists = mapping.ReplacesLists, RestoresBounced = mapping.RestoresBounced };
        if (status == RowStatus.Subscribed || said.Contains(RowStatus.OptedOut))
        {
            var isYes = status == RowStatus.Subscribed;
            var time = ReadTime(
                isYes ? [ColumnRole.OptInTime, ColumnRole.ConfirmationTime] : [ColumnRole.OptOutTime],
                cells
            );
            entry = entry with
            {
                Choices = [.. entry.Choices, new(newsletter, isYes, ConsentOrigin.Import, time, now)],
            };
        }
        if (ToSuppression(status) is { } reason && !(entry.Suppression > reason))
            entry = entry with { Suppression = reason, SuppressionTime = ReadTime([ColumnRole.BounceTime], cells) };
        if (status == RowStatus.Complained)
        {
            // Lists have no column for the time of a complaint, and give it as that of the opt-out.
            var time = entry.SuppressionTime ?? entry.Choices.LastOrDefault(choice => !choice.IsSubscribed)?.Time;
            var no = new Choice(Choice.All, false, ConsentOrigin.Import, time, now);
            entry = entry with { Choices = [.. entry.Choices, no], SuppressionTime = time };
        }
        Entries[email] = entry;

        string GetCell(int column) => cells.ElementAtOrDefault(column) ?? "";
    }

    private RowStatus ReadCell(int column, string cell) =>
        roles[column] switch
        {
            ColumnRole.Status => values[column][ListVocabulary.Normalise(cell)].Status,
            ColumnRole.ConfirmationTime when TimeColumn.IsEmpty(cell) => RowStatus.Unconfirmed,
            ColumnRole.OptOutTime when !TimeColumn.IsEmpty(cell) => RowStatus.OptedOut,
            ColumnRole.BounceTime when !TimeColumn.IsEmpty(cell) => RowStatus.Bounced,
            _ => RowStatus.Neutral,
        };

    private DateTimeOffset? ReadTime(ColumnRole[] wanted, string[] cells)
    {
        var columns = times
            .Keys.Where(column =>
                wanted.Contains(roles[column]) && !TimeColumn.IsEmpty(cells.ElementAtOrDefault(column) ?? "")
            )
            .ToList();
        var clear = columns.Select(column => times[column].Read(cells[column])).Where(time => time <= now).ToList();
        UnclearTimes += columns.Count - clear.Count;
        return clear.Max();
    }

    private static Suppression? ToSuppression(RowStatus status) =>
        status switch
        {
            RowStatus.Bounced => Suppression.Bounce,
            RowStatus.Complained => Suppression.Complaint,
            RowStatus.Blocked => Suppression.Blocked,
            _ => null,
        };
}
