using Fields = System.Collections.Immutable.ImmutableDictionary<string, string?>;

namespace Broadsheet.Tests.Stores.Lives;

/// <summary>The documented behaviour of one article, without versions, stamps or events.</summary>
internal sealed class ArticleModel(TimeProvider time)
{
    /// <summary>The id of the plan that a whole text under embargo makes.</summary>
    public const string WholePlan = "whole";

    private readonly List<Plan> plans = [];
    private bool isKeptByDesk;
    private bool isUnpublished;
    private bool isScheduled;
    private DateTimeOffset? expires;

    // The source's latest text while it is not shown, and the one that the desk last knew.
    private Fields? beside;
    private Fields? basis;
    private DateTimeOffset? besideEmbargo;
    private bool isBesideWithdrawn;

    public Fields Text { get; private set; } = Fields.Empty;

    public DateTimeOffset? Embargo { get; private set; }

    public bool IsKilled { get; set; }

    public bool IsWithdrawnBySource { get; private set; }

    /// <summary>The date that a scheduled article got when it came out.</summary>
    public DateTimeOffset? Released { get; private set; }

    /// <summary>All values that readers have ever had.</summary>
    public HashSet<string?> PublicWords { get; } = [];

    public string State =>
        IsKilled ? "killed"
        : isUnpublished || IsWithdrawnBySource ? "withdrawn"
        : Embargo > Now ? "embargoed"
        : "published";

    public bool IsPublic => State == "published" && !Text.IsEmpty;

    public bool IsExpired => expires <= Now;

    public bool HasProposal => basis is not null && !isBesideWithdrawn;

    public bool MayTakeProposal => HasProposal && !IsKilled && (!(besideEmbargo > Now) || Embargo >= besideEmbargo);

    public IReadOnlyList<string> WaitingPlans => [.. plans.Select(plan => plan.Id)];

    private DateTimeOffset Now => time.GetUtcNow();

    public void ReceiveFromSource(Fields text, DateTimeOffset? embargo, DateTimeOffset? expiry)
    {
        expires = expiry;
        if (IsKilled || isKeptByDesk)
        {
            KeepBeside();
            var wasHeld = Embargo > Now;
            if (!IsPublic && (Embargo == besideEmbargo || (embargo is not null && !(Embargo > embargo))))
                Embargo = embargo;
            (basis, beside, besideEmbargo, isBesideWithdrawn) = (basis ?? beside, text, embargo, false);
            if (IsWithdrawnBySource || (wasHeld && Embargo is null))
                AnswerProposal(isTaken: true);
        }
        else
        {
            (beside, basis) = (null, null);
            plans.RemoveAll(plan => !plan.IsDesk);
            Replace(text, embargo, isDesk: false);
        }
        IsWithdrawnBySource = false;
    }

    public void WithdrawBySource()
    {
        var isLeading = !IsKilled && !isKeptByDesk;
        KeepBeside();
        if (isLeading)
            (beside, basis) = (null, null);
        (IsWithdrawnBySource, isBesideWithdrawn) = (true, true);
        plans.RemoveAll(plan => !plan.IsDesk || (isLeading && plan.Id == WholePlan));
    }

    /// <summary>A whole article, by POST, PUT or from the source.</summary>
    public void Replace(Fields text, DateTimeOffset? embargo, bool isDesk)
    {
        if (IsPublic && embargo is { } end)
            AddPlan(WholePlan, end, FindChanges(Text, text), isDesk);
        else
        {
            Change(text, isDesk);
            (Embargo, isUnpublished) = (embargo, isUnpublished && IsWithdrawnBySource);
        }
    }

    /// <summary>An unplanned change, which stops the plans that would undo it.</summary>
    public void Change(Fields fields, bool isDesk)
    {
        var changes = FindChanges(Text, fields);
        plans.RemoveAll(plan =>
            changes.Any(change => plan.Sets.TryGetValue(change.Key, out var value) && value != change.Value)
        );
        Set(changes, isDesk);
    }

    public void SetEmbargo(DateTimeOffset? embargo)
    {
        if (embargo != Embargo)
            KeepByDesk();
        Embargo = embargo;
    }

    public void SetStatus(bool isPublished)
    {
        if (isUnpublished == isPublished || IsWithdrawnBySource)
            KeepByDesk();
        (isUnpublished, IsWithdrawnBySource) = (!isPublished, IsWithdrawnBySource && !isPublished);
    }

    public void AnswerProposal(bool isTaken)
    {
        if (isTaken)
            Change(FindChanges(basis!, beside!), isDesk: false);
        basis = null;
    }

    public void KeepByDesk()
    {
        isKeptByDesk = true;
        KeepBeside();
        plans.RemoveAll(plan => !plan.IsDesk);
    }

    public void AddPlan(string id, DateTimeOffset due, Fields sets, bool isDesk)
    {
        MovePlan(id, null);
        plans.Add(new Plan(id, due, sets, isDesk));
    }

    /// <summary>Moves a plan, or with null cancels it.</summary>
    public void MovePlan(string id, DateTimeOffset? due)
    {
        if (plans.Find(plan => plan.Id == id) is { } found && plans.Remove(found) && due is { } moved)
            plans.Add(found with { Time = moved });
    }

    /// <summary>Makes all changes whose time has come.</summary>
    public void PassTime()
    {
        while (plans.Where(plan => plan.Time <= Now).MinBy(plan => plan.Time) is { } due)
        {
            plans.Remove(due);
            if (!IsKilled)
                Set(FindChanges(Text, due.Sets), due.IsDesk);
            Settle(Embargo);
        }
        Settle(Embargo);
    }

    /// <summary>Notes what readers get after a change. An article that comes out now gets the given date.</summary>
    public void Settle(DateTimeOffset? date)
    {
        if (IsExpired)
        {
            IsWithdrawnBySource = true;
            plans.RemoveAll(plan => !plan.IsDesk);
        }
        isScheduled |= State == "embargoed" && PublicWords.Count == 0;
        if (!IsPublic)
            return;
        Released ??= isScheduled ? date : null;
        PublicWords.UnionWith(Text.Values);
    }

    private void KeepBeside()
    {
        if (beside is null)
            (beside, besideEmbargo) = (Text, Embargo);
    }

    private void Set(Fields changes, bool isDesk)
    {
        if (isDesk && !changes.IsEmpty)
            KeepByDesk();
        Text = Text.SetItems(changes);
    }

    private static Fields FindChanges(Fields from, Fields to) => Fields.Empty.AddRange(to.Except(from));

    private sealed record Plan(string Id, DateTimeOffset Time, Fields Sets, bool IsDesk);
}
