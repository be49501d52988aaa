namespace Broadsheet.Rendering.Themes.Checks;

/// <summary>Something that a theme does wrong on a sample page.</summary>
internal sealed record SampleFault(SamplePage Sample, FaultKind Kind, string Message)
{
    public string Describe()
    {
        var verb = Kind == FaultKind.Omits ? "was seen" : "failed";
        return $"{Message.TrimEnd('.')}. It {verb} on {Sample.Description}.";
    }
}
