using System.Text.Encodings.Web;
using System.Text.Unicode;
using Broadsheet.Rendering.Layout;
using Fluid;
using Fluid.Values;

namespace Broadsheet.Rendering.Templates;

/// <summary>
/// Runs the templates of one page or component, on one thread. Every value is encoded unless it is <see
/// cref="SafeHtml"/>.
/// </summary>
internal sealed class TemplateRenderer : TemplateContext
{
    private const int StepLimit = 200_000;
    private const int CharacterLimit = 8_000_000;
    private const int ItemLimit = 20_000;
    private const int AllocationLimitBytes = 64_000_000;
    private const long ComparisonLimit = 1_000_000_000;

    private static readonly HtmlEncoder Encoder = HtmlEncoder.Create(UnicodeRanges.All);

    private static readonly TemplateOptions Shared = new TemplateOptionsBuilder()
        .WithMemberAccessStrategy<ModelAccess>()
        .WithModelNamesComparer(StringComparer.Ordinal)
        .WithFileProvider(new PartialLoader())
        .WithTemplateCache(new PartialLoader())
        .WithMaxRecursion(40)
        .WithStrictFilters()
        .ClearFilters()
        .ConfigureFilters(TemplateFilters.AddTo)
        .AddValueConverter(value => value is SafeHtml html ? ToValue(html) : null)
        .Build();

    private long allocationEnd = long.MaxValue;

    /// <summary>Each property of <paramref name="variables"/> becomes a variable, also in partials.</summary>
    public TemplateRenderer(object variables)
        : base(Shared)
    {
        foreach (var (name, property) in ModelAccess.ListProperties(variables.GetType()))
            SetValue(name, FluidValue.Create(property.GetValue(variables), Shared));
    }

    public required Func<string, TemplateFile?> FindPartial { get; init; }

    public Func<string, string?>? FindAssetUrl { get; init; }

    public LocalDates? Dates { get; init; }

    /// <summary>Collects the forms of an article's lead that <c>lead_tag</c> has made.</summary>
    public List<SafeHtml>? Leads { get; init; }

    private bool IsLimited => CancellationToken.CanBeCanceled;

    public static bool HasFilter(string name) => Shared.Filters.TryGetValue(name, out _);

    /// <summary>Empty markup becomes nil, which is false in a condition.</summary>
    public static FluidValue ToValue(SafeHtml html) =>
        html.IsEmpty ? NilValue.Instance : StringValue.Create(html.ToString(), encode: false);

    /// <summary>Bounds the work of templates that are not the product's own.</summary>
    public void Limit(CancellationToken deadline)
    {
        CancellationToken = deadline;
        MaxSteps = StepLimit;
        MaxOutputSize = CharacterLimit;
        MaxCollectionSize = ItemLimit;
        allocationEnd = GC.GetAllocatedBytesForCurrentThread() + AllocationLimitBytes;
        Captured = (_, value, _) => CheckLimits(value);
        Assigned = (_, value, _) => CheckLimits(value);
    }

    /// <summary>Passes on a value that a template has computed. Fluid bounds each value, but not their sum.</summary>
    public FluidValue CheckLimits(FluidValue value)
    {
        CancellationToken.ThrowIfCancellationRequested();
        if (GC.GetAllocatedBytesForCurrentThread() > allocationEnd)
            throw new FluidException(
                $"the page needs more than {AllocationLimitBytes / 1_000_000} MB. Do less in its loops."
            );
        // A list can hold one long text many times without taking memory, and sorting it would read them all.
        if (IsLimited && value is ArrayValue list && list.Values.Sum(GetLength) > CharacterLimit)
            throw new FluidException($"a list has more than {CharacterLimit / 1_000_000} million characters.");
        return value;
    }

    /// <summary>Rejects a search that could outlast the deadline, which is checked only between steps.</summary>
    public void CheckSearch(FluidValue text, FluidValue sought)
    {
        CancellationToken.ThrowIfCancellationRequested();
        if (IsLimited && GetLength(text) * GetLength(sought) > ComparisonLimit)
            throw new FluidException("the search takes too long. Search for a shorter text.");
    }

    public SafeHtml Render(TemplateFile template)
    {
        using var buffer = new HtmlBuffer();
        template.Write(buffer, Encoder, this);
        return buffer.ToHtml();
    }

    public byte[] RenderUtf8(TemplateFile template, Action<ReadOnlySpan<char>>? inspect)
    {
        using var buffer = new HtmlBuffer();
        template.Write(buffer, Encoder, this);
        inspect?.Invoke(buffer.Written);
        buffer.BindPunctuation();
        return buffer.ToUtf8();
    }

    private long GetLength(FluidValue value) =>
        value switch
        {
            StringValue => value.ToStringValue(this).Length,
            ArrayValue list => list.Values.Sum(GetLength),
            _ => 0,
        };
}
