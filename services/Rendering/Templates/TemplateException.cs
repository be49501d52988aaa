namespace Broadsheet.Rendering.Templates;

/// <summary>A fault in a template. The message begins with its file.</summary>
internal sealed class TemplateException(string message, Exception? cause = null) : Exception(message, cause)
{
    public bool IsTimeout => InnerException is OperationCanceledException;
}
