using Fluid;
using Fluid.Values;

namespace Broadsheet.Rendering.Templates;

/// <summary>Makes an unknown name in a component an error in tests. For readers it stays nil.</summary>
internal static class StrictNames
{
    // The variables that a component or its partials read, but that callers may leave out.
    private static readonly Dictionary<string, string[]> Optional = new()
    {
        ["account-manage"] = ["warning"],
        ["account-signup"] = ["is_chosen"],
        ["audio"] = ["credit", "light_url"],
        ["cancel"] = ["id"],
        ["chart-bars"] = ["is_marked", "is_sample"],
        ["chart-lines"] = ["dots"],
        ["comments-contact"] = ["is_required"],
        ["comments-report"] = ["is_required"],
        ["directory"] = ["topics", "entries"],
        ["figure"] = ["maker", "light_url"],
        ["gallery-figure"] = ["maker", "light_url"],
        ["media"] = ["id"],
        ["member-account"] = ["id"],
        ["member-gift-offer"] = ["id"],
        ["search-notice"] = ["is_down", "ideas"],
    };

    public static bool IsEnabled { get; } = Environment.GetEnvironmentVariable("BROADSHEET_TEST_STRICT_NAMES") == "1";

    public static void Apply(TemplateContext context, string component) =>
        context.Undefined = (name, _) =>
            Optional.GetValueOrDefault(component, []).Contains(name)
                ? new(NilValue.Instance)
                : throw new FluidException($"“{name}” is unknown. Correct it, pass it, or list it in StrictNames.");
}
