using Broadsheet.Site.Fronts;

namespace Broadsheet.Newsroom.Fronts;

/// <summary>Rearranges the slots of a draft. An article that moves below the last slot leaves automatic ones.</summary>
internal static class SlotMoves
{
    /// <summary>The slots after the lead has got a shape, which pins it.</summary>
    public static List<FrontSlot> Shape(IReadOnlyList<FrontSlot> draft, FrontForm form)
    {
        var slots = form.Shape is null ? draft : Apply(draft, form);
        return [.. slots.Select(slot => slot with { Shape = slot.ArticleId == form.Article ? form.Shape : null })];
    }

    /// <summary>The slots after an article was added, pinned, moved or removed.</summary>
    public static List<FrontSlot> Apply(IReadOnlyList<FrontSlot> draft, FrontForm form)
    {
        var slots = draft.ToList();
        var index = slots.FindIndex(slot => slot.ArticleId == form.Article);
        var slot = index < 0 ? new FrontSlot { ArticleId = form.Article } : slots[index];
        var from = index < 0 ? Math.Min(form.From, Front.MaxSlots) : index;
        // Backfill that is pinned takes its automatic slot with it.
        if (index >= 0 || (form.Action != "remove" && slots.ElementAtOrDefault(from) is { ArticleId: null }))
            slots.RemoveAt(from);
        if (form.Action == "remove")
            return slots;
        var to = form.Action switch
        {
            "up" => from - 1,
            "down" => from + 1,
            "move" => form.To,
            "add" when index < 0 => slots.Count,
            _ => from,
        };
        to = Math.Clamp(to, 0, Front.MaxSlots);
        while (slots.Count < to)
            slots.Add(new());
        slots.Insert(to, slot);
        return slots[..(slots.FindLastIndex(one => one.ArticleId is not null) + 1)];
    }
}
