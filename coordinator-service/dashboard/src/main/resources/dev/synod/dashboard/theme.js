// A classic script in the head: it sets the colours before the page is drawn.
(() => {
  const system = matchMedia('(prefers-color-scheme: dark)');
  const stored = () => localStorage.getItem('synod.theme');
  const apply = () => {
    document.documentElement.dataset.theme = stored() ?? (system.matches ? 'dark' : 'light');
    dispatchEvent(new Event('synod:theme'));
  };
  system.addEventListener('change', apply);
  apply();
  window.synodTheme = {
    isDark: () => document.documentElement.dataset.theme === 'dark',
    /** Follows the system again if that has the same colours. */
    toggle() {
      const wanted = this.isDark() ? 'light' : 'dark';
      if (wanted === (system.matches ? 'dark' : 'light')) {
        localStorage.removeItem('synod.theme');
      } else {
        localStorage.setItem('synod.theme', wanted);
      }
      apply();
    },
  };
})();
