using Microsoft.Extensions.Options;

namespace Broadsheet.Hosting.Settings;

/// <summary>
/// Validates the annotations of options, synchronously. The framework's validator is also asynchronous, and therefore
/// refuses to start a process that has its own <see cref="IOptions{T}"/>, as the site's live settings do.
/// </summary>
internal sealed class AnnotationValidator<T> : IValidateOptions<T>
    where T : class
{
    private readonly DataAnnotationValidateOptions<T> annotations = new(Options.DefaultName);

    public ValidateOptionsResult Validate(string? name, T options) => annotations.Validate(name, options);
}
